# twolayerchain compare my-rules.yaml
description: My reputation, selection and reward against the built-in ones
episodes: 12
replications: 8
environment: feng2022
incentive: contract
contract: {reputation-min: 0}   # so that only the selection excludes devices
network: {mec-nodes: 4, devices-per-mec: 10}
attacks: {malicious-fraction: 0.3}
compare:
  variants:
    Built-in: {}
    Mine: {learning.program: [python, my_rules.py]}
