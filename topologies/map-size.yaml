# yaml-language-server: $schema=scenario.schema.json
# Which design is fastest: size of the model against devices per MEC node, with one task on 16 MEC nodes of which 4 form its shard.
# For the command map; docs/evidence/findings/compare.md says what came out. Other keys have the defaults of README.md in this folder.
name: map-size
description: Which design is fastest, by size of the model and devices per site
environment: feng2022
episodes: 2
replications: 12

map:
  x: learning.hidden-units=4,8,16,32,64,128      # 3 to 102 thousand parameters
  y: network.devices-per-mec=3,6,12,25,50
  between: scheme=two-layer,flchain,blockfl-pow

network:
  mec-nodes: 16

gmuc:
  shard-mec-nodes: 4

learning:
  samples-per-device: 100
  train-samples: 100000

two-layer:
  cross-chain: aggregate      # each site sends one mean, as in two-layer-averaged
