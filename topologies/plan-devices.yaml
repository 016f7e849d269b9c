# yaml-language-server: $schema=scenario.schema.json
# How many shards do 5,000 devices need, so that 80 % of the episodes take at most 7 s? See docs/guides/plan.md.
#   twolayerchain plan topologies/plan-devices.yaml
name: plan-devices
description: Minimum number of shards for 5,000 devices
environment: feng2022
episodes: 5                   # many short runs say more than few long ones; the first one of each task is the warm-up

plan:
  vary: ["gmuc.shards=1,2,5,10"]
  targets: ["delay p80 <= 7 s"]

network:
  mec-nodes: 40
  devices-per-mec: 20         # of each task in each of its cells: 50 tasks x 5 cells x 20 = 5,000 devices

load:
  tasks: 50
  task-cells: 5

gmuc:
  chains: area

two-layer:
  cross-chain: updates        # the shard sees every update, as judging them there needs

backbone:
  port: shared

learning:
  mode: timing-only
