# yaml-language-server: $schema=scenario.schema.json
# How much misbehaviour a shard of the GMUC and the learning stand: failure of consensus against Byzantine MEC nodes, accuracy
# against malicious devices, and heat maps of both. For the command stress; README.md in this folder has all keys.
name: stress-gmuc
description: A shard drawn at random fails where the whole global chain does not
environment: feng2022
seed: 1
episodes: 10

network:
  mec-nodes: 10               # the whole GMUC tolerates 3 Byzantine ones
  devices-per-mec: 5

gmuc:
  shard-mec-nodes: 4          # a shard tolerates 1

learning:
  samples-per-device: 150
  train-samples: 10500
  test-samples: 2000

attacks:
  malicious-fraction: 0.3
  malicious-votes: true

compare:
  designs: []                 # consensus trials, in place of the search for limits
  defence: same               # every design gets the update check of two-layer

stress:
  byzantine-mec-nodes: [0, 1, 2, 3, 4, 5]
  malicious-devices: [0, 20, 40, 60]
  misbehaviours: [silent, equivocate, collude]
  trials: 1000
  schemes: [two-layer, flchain, vanilla-plain]
  replications: 3
