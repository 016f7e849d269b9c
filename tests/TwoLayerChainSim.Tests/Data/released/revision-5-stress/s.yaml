name: s
episodes: 1
replications: 1
network: {mec-nodes: 4, devices-per-mec: 1}
learning: {mode: timing-only}
attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}
compare: {designs: [flchain]}
stress: {replications: 1, trials: 1, byzantine-mec-nodes: [0], malicious-devices: [0], misbehaviours: [silent]}
