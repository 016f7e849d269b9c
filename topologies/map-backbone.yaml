# yaml-language-server: $schema=scenario.schema.json
# For the command map; docs/evidence/findings/compare.md has the result. Other keys have the defaults of README.md in this folder.
name: map-backbone
description: Where two-layer at its best beats FLchain, by backbone rate and devices per site
environment: metro-5g
episodes: 2
replications: 6

map:
  x: backbone.rate=20 Mbit/s,100 Mbit/s,500 Mbit/s,1 Gbit/s,10 Gbit/s
  y: network.devices-per-mec=5,10,20,40

learning:
  parameters: 1663370         # times for the convolutional network of McMahan et al. 2017
  operations: 12273152

two-layer:
  cross-chain: aggregate      # each site sends one mean, as in two-layer-averaged

compare:
  variants:
    Two-layer:                # certified uplink, and D2D at the rate of Wi-Fi Direct
      scheme: two-layer
      two-layer.uplink: certified
      d2d.spectrum: own
      d2d.channel-bandwidth: 10 MHz
    FLchain: {scheme: flchain, aggregation.check: reference}

network:
  mec-nodes: 12

gmuc:
  shard-mec-nodes: 4
