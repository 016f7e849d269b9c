# yaml-language-server: $schema=scenario.schema.json
# Eight hospitals train ResNet-50 on their own GPUs. docs/guides/hospitals.md shows how to adapt the scenario.
#   twolayerchain compare hospitals
name: hospitals
description: What does a permissioned chain add to a round of eight hospitals, and how many validators does it need?
environment: cross-silo       # an A100 on a cable at each site, 25.6 million parameters, six European regions
episodes: 8                   # of the commands run and why

network:
  mec-nodes: 8                # hospitals; each runs one validator
  devices-per-mec: 1          # GPU servers that train at each hospital

backbone:
  rate: 1 Gbit/s              # each hospital's line

learning:
  parameters: 25557032        # times for ResNet-50 on images of 224 x 224 pixels
  operations: 4089000000
  mode: timing-only
  samples-per-device: 5000
  local-epochs: 1

compare:
  designs: []                 # the figures of the paper, in place of a plain comparison
  delay-devices: [1]          # as network.devices-per-mec
  delay-episodes: 8           # each validator leads once
  delay-replications: 10
  defence: none
  malicious-validators: 1
  variants:
    Permissioned chain: {scheme: flchain, flchain.consensus: pbft}
    # A server in a data centre serves all hospitals at their full rates. A server at a hospital has only its line.
    Central server: {scheme: vanilla-plain, backbone.port: pair}
    Server at a hospital: {scheme: vanilla-plain}
