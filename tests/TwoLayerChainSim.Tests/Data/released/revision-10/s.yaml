name: s
episodes: 2
replications: 1
network: {mec-nodes: 4, devices-per-mec: 2}
learning: {mode: timing-only}
