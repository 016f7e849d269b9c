# yaml-language-server: $schema=scenario.schema.json
# Each variant changes one choice of the one before it, from FLchain to two-layer, which is step 5.
name: flchain-to-two-layer
description: Which of two-layer's choices make it faster than FLchain in a large city, and what do the others cost?
environment: metro-5g
learning:
  parameters: 1663370         # times for the convolutional network of McMahan et al. 2017
  operations: 12273152
  mode: timing-only
attacks:
  malicious-fraction: 0.3
two-layer:
  cross-chain: aggregate      # each site sends one mean, as in two-layer-averaged
compare:
  designs: []                 # the figures of the paper, in place of a plain comparison
  defence: same               # every design gets the update check of two-layer
  city-sites: [100]
  delay-devices: [20]
  delay-replications: 3
  delay-episodes: 2
  warm-up: 2
  variants:
    FLchain: {scheme: flchain}
    Step 1 (one mean): {scheme: flchain, aggregation.at-edge: true}
    Step 2 (phones vote):
      {scheme: two-layer, two-layer.certificate-check: false, two-layer.selection-threshold: 0, d2d.enabled: false}
    Step 3 (certificate): {scheme: two-layer, two-layer.selection-threshold: 0, d2d.enabled: false}
    Step 4 (reputation): {scheme: two-layer, d2d.enabled: false}
    Step 5 (D2D): {scheme: two-layer}
