# yaml-language-server: $schema=scenario.schema.json
# A million devices in a thousand cells: the delay of one episode.
#   twolayerchain run topologies/million.yaml --scheme vanilla-plain
# Keys that are not written here have the defaults of README.md in this folder.
name: million
description: A million devices in a thousand cells, without learning
environment: feng2022
episodes: 1
replications: 1

network:
  mec-nodes: 1000
  devices-per-mec: 1000
  placement: uniform          # a hot spot has no room for a thousand

radio:
  contention: fifo            # one after the other: shares of a thousand would change a thousand times

two-layer:
  cross-chain: aggregate      # each site sends one mean, as in two-layer-averaged
  selected-devices: 10        # of each cell, by reputation

consensus:
  processing: 0 t             # votes of a thousand MEC nodes are sampled in rounds instead of one by one

learning:
  mode: timing-only
