# twolayerchain compare my-clocks.yaml
description: My rule for the phones' clock speeds against the Stackelberg game and full speed
environment: metro-5g
scheme: flchain
episodes: 4
replications: 5
device-table: always   # for figures/allocation.png
network: {mec-nodes: 4, devices-per-mec: 20}
learning:
  parameters: 1663370         # times for the convolutional network of McMahan et al. 2017
  operations: 12273152
compare:
  target-accuracy: [0.8]
  variants:
    Stackelberg game: {incentive: stackelberg}
    Full speed: {}
    Mine: {learning.program: [python, my_clocks.py]}
