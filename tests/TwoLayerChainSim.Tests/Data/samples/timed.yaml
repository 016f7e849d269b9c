name: timed
episodes: 2
replications: 3
network: {mec-nodes: 4, devices-per-mec: 2}
learning: {mode: timing-only, model: softmax}
compare: {delay-schemes: [two-layer, flchain], delay-devices: [2], delay-replications: 2, delay-episodes: 1}
