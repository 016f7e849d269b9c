# twolayerchain compare my-phones.yaml
# phones.csv is generated. Replace it by your measurements: only device_id is required.
description: How long does each design take to reach 80 % with my phones?
environment: public-5g         # no multicast and no D2D
replications: 4
episodes: 8
network:
  mec-nodes: 4
  devices-per-mec: 10
devices:
  trace-file: phones.csv       # each device draws one trace
learning:
  parameters: 1663370         # times for the convolutional network of McMahan et al. 2017
  operations: 12273152
compare:
  designs: [two-layer, flchain, central]
  target-accuracy: [0.8]
