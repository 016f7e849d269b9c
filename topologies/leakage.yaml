# yaml-language-server: $schema=scenario.schema.json
# What a receiver learns from updates, and what each protection costs. README.md in this folder has all keys.
#   twolayerchain compare leakage
name: leakage
description: What do a device's updates give away, and which protection is worth its cost?
environment: metro-5g
episodes: 8
replications: 6
scheme: vanilla-plain

network:
  mec-nodes: 4
  devices-per-mec: 5

learning:
  parameters: 1663370         # times for the convolutional network of McMahan et al. 2017
  operations: 12273152
  partition: dirichlet        # each device has more of some classes

privacy:
  probe: true
  epsilon: 2                  # of the rows with DP-SGD
  clip: 4                     # of each sample's gradient; the default of 2 suppresses rare classes

compare:
  delay-replications: 0
  defence: none
  variants:
    No protection: {privacy.noise: none}
    DP-SGD: {privacy.noise: dp-sgd}
    Masked groups: {privacy.group: 5}
    Both: {privacy.noise: dp-sgd, privacy.group: 5}
