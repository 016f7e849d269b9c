# yaml-language-server: $schema=scenario.schema.json
# How many shards do 6 tasks on 12 MEC nodes need, so that 90 % of their episodes take at most 4 s? See docs/guides/plan.md.
#   twolayerchain plan topologies/plan-shards.yaml
name: plan-shards
description: Minimum number of shards for 6 tasks on 12 sites
environment: feng2022
episodes: 5                   # many short runs say more than few long ones; the first one of each task is the warm-up

plan:
  vary: ["gmuc.shards=1,2,3,4,6"]
  targets: ["delay p90 <= 4 s"]

network:
  mec-nodes: 12
  devices-per-mec: 4          # of each task in each of its cells

load:
  tasks: 6
  task-cells: 3

gmuc:
  chains: area

two-layer:
  cross-chain: updates        # the shard sees every update, as judging them there needs

backbone:
  port: shared

learning:
  mode: timing-only
