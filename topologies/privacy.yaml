# yaml-language-server: $schema=scenario.schema.json
# What privacy noise costs in accuracy, and which schemes it hurts most. For the command sweep; README.md in this folder has all keys.
name: privacy
description: Accuracy against the nominal epsilon that a device may spend, with and without attackers
environment: feng2022
seed: 1
episodes: 15
replications: 3

privacy:
  noise: gaussian
  clip: 2

network:
  mec-nodes: 3
  devices-per-mec: 10

attacks:
  malicious-fraction: 0.3
  malfunctioning-mec-nodes: 1

sweep:
  axes:
    - privacy.epsilon=10,30,100,300,1000,1000000
    - scheme=two-layer,vanilla-plain
    - attacks.malicious-fraction=0,0.3
  metrics: [accuracy, honest_used, malicious_kept_out]
