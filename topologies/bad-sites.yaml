# yaml-language-server: $schema=scenario.schema.json
# Two-layer and FLchain, plain and tuned, against compromised sites.
#   One site with one phone:       twolayerchain compare bad-sites --sites 8 --devices 80 --attackers 1
#   More sites, with all phones:   twolayerchain sweep bad-sites
name: bad-sites
description: Which designs survive a compromised site?
environment: public-5g
episodes: 15
replications: 4

network: {mec-nodes: 10, devices-per-mec: 4}
learning: {model: softmax, learning-rate: 0.3, samples-per-device: 50, validation-samples: 50}
aggregation: {check: reference}
attacks:
  malicious-votes: true
  malicious-mec-nodes: 1
  malicious-fraction: 0.025
  placement: together         # the malicious phones are in the cells of the malicious nodes ...
  label-attack: none
  update-attack: sign-reversal
  update-strength: 500        # ... and send -500 times their updates
  malfunctioning-mec-nodes: 0

compare:
  variants:                   # any scenario can use the last two: --variant flchain-tuned
    Two-layer: {scheme: two-layer}
    FLchain: {scheme: flchain}
    Two-layer tuned:
      scheme: two-layer
      two-layer: {cross-chain: aggregate, lmuc-committee: 3}
      compression.bits: 8
      aggregation: {cell-rule: fedavg, rule: median}
    FLchain tuned: {scheme: flchain-edge, compression.bits: 8, aggregation: {cell-rule: fedavg, rule: median}}

sweep:
  axes:
    - attacks.malicious-mec-nodes+attacks.malicious-fraction=0+0,1+0.1,3+0.3,5+0.5
  metrics: [accuracy]
