# yaml-language-server: $schema=scenario.schema.json
name: faults-example
description: Faults in phases; at most one of four MEC nodes at a time, so that the global chain keeps working
environment: feng2022
seed: 11
episodes: 8
replications: 2
scheme: two-layer

network:
  mec-nodes: 4
  devices-per-mec: 5

learning:
  model: softmax
  samples-per-device: 60
  train-samples: 2000
  test-samples: 500
  validation-samples: 50

attacks:
  malicious-fraction: 0.2

compare:
  designs: []                 # the figures of the paper, in place of a plain comparison
  defence: same               # every design gets the update check of two-layer
  accuracy-schemes: [flchain, two-layer]
  delay-schemes: [flchain, two-layer]
  delay-devices: [5]
  delay-replications: 2
  delay-episodes: 8

faults:
  # Episodes 2 and 3: a device of each local chain votes twice, and a leader among the MEC nodes equivocates.
  - {kind: double-voting, on: validators, layer: local, count: 1, from-episode: 2, to-episode: 3}
  - {kind: equivocating-leader, on: mec-nodes, nodes: [0], from-episode: 2, to-episode: 3}
  # Episode 4: messages of the global chain get lost, come twice and late.
  - {kind: loss, on: links, layer: global, fraction: 1, probability: 0.1, from-episode: 4, to-episode: 4}
  - {kind: duplication, on: links, fraction: 0.5, probability: 0.2, delay: 2 t, from-episode: 4, to-episode: 4}
  # Episode 5: MEC node 3 is cut off, and heals.
  - {name: cut-off, kind: partition, on: mec-nodes, nodes: [3], from-episode: 5, to-episode: 5}
  # Episodes 6 and 7: MEC node 1 is down, its devices attach to other cells; three devices are slow.
  - {kind: mec-down, nodes: [1], from-episode: 6, to-episode: 7}
  - {kind: slow-device, count: 3, factor: 4, from-episode: 6, to-episode: 7}
