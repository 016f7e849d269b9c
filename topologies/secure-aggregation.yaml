# yaml-language-server: $schema=scenario.schema.json
# What hiding single updates costs: accuracy under attack, time and exposure against the size of the groups.
# For the command sweep; README.md in this folder has all keys.
name: secure-aggregation
description: Accuracy under attack against the group size of secure aggregation, with a median and with the update check
environment: metro-5g
seed: 1
episodes: 10
replications: 3
scheme: vanilla-plain

network:
  mec-nodes: 4
  devices-per-mec: 15

attacks:
  malicious-fraction: 0.2
  label-attack: none
  update-attack: sign-reversal
  update-strength: 10

learning:
  parameters: 1663370         # times for the convolutional network of McMahan et al. 2017
  operations: 12273152

compare:
  variants:
    Median: {aggregation.rule: median}
    Update check: {aggregation.check: reference}

sweep:
  axes:
    - privacy.group=0,3,5,10
  metrics: [accuracy, delay, seen_by_nodes]
