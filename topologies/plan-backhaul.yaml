# yaml-language-server: $schema=scenario.schema.json
# How many shards do 6 tasks need whose links between MEC nodes are slow? See docs/guides/plan.md.
#   twolayerchain plan topologies/plan-backhaul.yaml
name: plan-backhaul
description: Minimum number of shards for 6 tasks on 12 sites with slow links
episodes: 5                   # many short runs say more than few long ones; the first one of each task is the warm-up
environment: feng2022

plan:
  vary: ["gmuc.shards=1,2,3,4,6"]
  targets: ["delay p90 <= 8 s"]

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
  rate: 100 Mbit/s

learning:
  mode: timing-only
  hidden-units: 256           # 203,530 parameters: the updates of a cell are 26 Mbit
