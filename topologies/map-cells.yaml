# yaml-language-server: $schema=scenario.schema.json
# Which design is fastest: devices per MEC node against MEC nodes, where 6 tasks share the MEC nodes. For the command map;
# docs/evidence/findings/compare.md says what came out. Other keys have the defaults of README.md in this folder.
name: map-cells
description: Which design is fastest, by devices per site and number of sites
environment: feng2022
episodes: 4
replications: 5

map:
  x: network.devices-per-mec=5,10,20,30,40
  y: network.mec-nodes=4,8,12,16,24
  between: scheme=two-layer,flchain

network:
  mec-nodes: 16

load:
  tasks: 6
  task-cells: 3

backbone:
  port: shared

learning:
  samples-per-device: 100
  train-samples: 100000

two-layer:
  cross-chain: aggregate      # each site sends one mean, as in two-layer-averaged
