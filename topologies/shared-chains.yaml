# yaml-language-server: $schema=scenario.schema.json
# How many shards, of how many MEC nodes, for how many tasks? 12 tasks on 24 MEC nodes that they share: a node has one port, one
# processor and one store for all that it does, and a chain decides on one block at a time. Delays only; see docs/model/designs/two-layer.md.
#   twolayerchain sweep topologies/shared-chains.yaml --set gmuc.chains=area --axis gmuc.shards=1,2,3,4,6,8,12 --metric load_delay
name: shared-chains
description: Delay and throughput of 12 tasks that share 24 sites
environment: feng2022
episodes: 10
replications: 3

network:
  mec-nodes: 24
  devices-per-mec: 10         # of each task in each of its cells

load:
  tasks: 12
  task-cells: 3

two-layer:
  cross-chain: updates        # the shard sees every update, as judging them there needs

backbone:
  port: shared

learning:
  mode: timing-only
