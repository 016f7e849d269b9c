# yaml-language-server: $schema=scenario.schema.json
# The attack suite: the share of attackers that poisons each design, or breaks its chain. The model and the data are small,
# because the search needs thousands of runs. For the command stress; README.md in this folder has all keys.
name: attack-suite
description: Where each design breaks under attack
environment: feng2022
seed: 1
episodes: 15

network:
  mec-nodes: 5                # their committee tolerates 1 Byzantine member
  devices-per-mec: 6          # with the MEC node, a local chain has 7 members and tolerates 2

learning:
  model: softmax
  samples-per-device: 64
  validation-samples: 64
  test-samples: 1000
  local-epochs: 1
  batch-size: 16
  learning-rate: 0.3

stress:
  suite: v2
  malicious-devices: [3, 7, 10, 20, 30, 40, 50, 60]    # 1, 2, 3, 6, ... of the 30 devices
  schemes: [two-layer, flchain, blockfl-bft, smart-contract, vanilla-plain]

compare:
  designs: []
  defence: same               # every design gets the update check of two-layer
  variants:
    Two-layer hardened:       # any scenario can use it: --variant two-layer-hardened
      scheme: two-layer
      two-layer.cross-chain: aggregate
      aggregation.cell-rule: median     # the median of each cell's updates, so that a cell still sends one result
      aggregation.rule: median          # the median of the cells' results
    Hierarchical FedAvg: {scheme: vanilla-plain, aggregation.at-edge: true}
    Undefended: {scheme: vanilla-plain, aggregation.check: none}
