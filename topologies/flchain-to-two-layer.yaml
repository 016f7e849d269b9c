# yaml-language-server: $schema=scenario.schema.json
# Each variant changes one choice of the one before it, from FLchain to two-layer.
name: flchain-to-two-layer
description: Which of two-layer's choices make it faster than FLchain in a large city, and what do the others cost?
environment: metro-5g
learning:
  mode: timing-only
attacks:
  malicious-fraction: 0.3
  malfunctioning-mec-nodes: 0
compare:
  city-sites: [100]
  delay-devices: [20]
  delay-replications: 3
  delay-episodes: 2
  warm-up: 2
  variants:
    FLchain: {scheme: flchain}
    One mean per cell: {scheme: flchain, aggregation.at-edge: true}
    Phones vote on it:
      {scheme: two-layer, two-layer.certificate-check: false, two-layer.selection-threshold: 0, d2d.enabled: false}
    Certificates: {scheme: two-layer, two-layer.selection-threshold: 0, d2d.enabled: false}
    Reputation: {scheme: two-layer, d2d.enabled: false}
    D2D (two-layer): {scheme: two-layer}
