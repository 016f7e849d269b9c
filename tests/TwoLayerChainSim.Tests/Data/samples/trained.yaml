name: trained
episodes: 3
replications: 3
network: {mec-nodes: 4, devices-per-mec: 3}
attacks: {malicious-fraction: 0.34}
learning:
  model: softmax
  train-samples: 600
  test-samples: 200
  samples-per-device: 30
  validation-samples: 30
  local-epochs: 2
  learning-rate: 0.3
compare: {delay-devices: [2, 4], delay-replications: 3, delay-episodes: 2}
stress: {byzantine-mec-nodes: [0, 1, 2], malicious-devices: [0, 50], trials: 4, replications: 1}
