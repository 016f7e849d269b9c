name: suite
episodes: 2
network: {mec-nodes: 4, devices-per-mec: 2}
learning:
  model: softmax
  test-samples: 200
  train-samples: 600
  samples-per-device: 30
  validation-samples: 30
  learning-rate: 0.3
stress:
  suite: v2
  schemes: [two-layer, vanilla-plain]
  attacks: [ipm-strong, sybils]
  partitions: [iid]
  malicious-devices: [25, 50]
  replications: 1
