# twolayerchain stress my-attack.yaml
description: My attack against the robust designs, and against my own rule
environment: metro-5g
episodes: 8
network: {mec-nodes: 5, devices-per-mec: 6}
learning: {program: [python, my_attack.py]}
attacks:
  knowledge: task              # the attackers see all honest updates; with cell, only those of their site
compare:
  designs: [flchain-robust]
  variants:                    # program-rule says which medians my rule replaces: at-sites, over-sites, both or none
    Two-layer robust: {scheme: two-layer-robust, aggregation.program-rule: none}
    FLchain robust: {scheme: flchain-robust, aggregation.program-rule: none}
    FLchain with my rule: {scheme: flchain-robust, aggregation.program-rule: both}
