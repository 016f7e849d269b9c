# twolayerchain compare my-controller.yaml
description: A learned selection with slower clocks against power-of-choice and all devices, on skewed data
environment: public-5g
scheme: flchain
episodes: 20
replications: 4
network: {mec-nodes: 4, devices-per-mec: 10}
learning: {partition: dirichlet, operations: 12273152, parameters: 1663370}
compare:
  target-accuracy: [0.8]
  variants:
    All devices: {}
    Bandit: {learning.program: [python, my_controller.py, bandit]}
    Power-of-choice: {learning.program: [python, my_controller.py, power-of-choice]}
