# yaml-language-server: $schema=scenario.schema.json
# The two tuned designs of feng2022.yaml against sites that lie, together with all their phones. For the command sweep.
name: bad-sites
description: What does a local chain buy against malicious sites?
environment: metro-5g
episodes: 15
replications: 8

network: {mec-nodes: 10, devices-per-mec: 4}
learning: {model: softmax, learning-rate: 0.3, samples-per-device: 50, validation-samples: 50, test-samples: 1000}
compression: {bits: 8}
aggregation: {check: reference, cell-rule: fedavg, rule: median}
attacks:
  mec-attack: lie
  placement: together
  label-attack: none
  update-attack: sign-reversal
  update-strength: 500
  malfunctioning-mec-nodes: 0

compare:
  variants:
    Two-layer tuned: {scheme: two-layer, two-layer.lmuc-committee: 3}
    FLchain tuned: {scheme: flchain-edge}

sweep:
  axes:
    - attacks.malicious-mec-nodes+attacks.malicious-fraction=0+0,1+0.1,2+0.2,3+0.3,5+0.5
  metrics: [accuracy]
