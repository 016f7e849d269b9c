network: {mec-nodes: 4, devices-per-mec: 3}
learning: {mode: timing-only}
compare:
  delay-schemes: [two-layer, flchain]
  delay-devices: [2]
  delay-replications: 1
  what-if:
    slow links: {backbone.rate: 1 Mbit/s}
