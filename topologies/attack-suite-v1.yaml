# yaml-language-server: $schema=scenario.schema.json
# Version 1 of the attack suite, with the hardened variant of release 0.3.0. Its results cannot rank designs; use
# attack-suite.yaml for that. For the command stress; README.md in this folder has all keys.
name: attack-suite-v1
description: The attack suite of release 0.3.0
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
  suite: v1
  malicious-devices: [10, 20, 30, 40, 50, 60]
  schemes: [two-layer, flchain, blockfl-bft, vanilla-plain]
  replications: 3

compare:
  variants:
    Two-layer hardened:       # any scenario can use it: --variant two-layer-hardened-v1
      scheme: two-layer
      aggregation.rule: trimmed-mean    # against backdoors and updates that pass the check
      reputation.max-gain: 0.1          # against on-off attackers
      reputation.rejection-weight: 3
      two-layer.newcomer-probation: 3   # against whitewashing
