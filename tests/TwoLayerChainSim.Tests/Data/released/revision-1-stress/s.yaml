name: s
episodes: 1
network: {mec-nodes: 4, devices-per-mec: 2}
learning: {model: softmax, train-samples: 400, test-samples: 100, samples-per-device: 20, validation-samples: 20}
stress: {byzantine-mec-nodes: [1], malicious-devices: [50], misbehaviours: [silent], trials: 1, schemes: [flchain], replications: 1}
