# yaml-language-server: $schema=scenario.schema.json
# A chain between four regions of AWS, as BFT-SMaRt was measured there: metrics decided_* and client_wait of the command run.
# README.md in this folder has all keys; docs/reproduce.md, real/bft-smart-aws, has what was measured.
name: bft-smart-aws
description: When four replicas in four regions decide on a block, and when a client has three replies
environment: feng2022
scheme: flchain
seed: 1
episodes: 1
replications: 1

network:
  mec-nodes: 4                # one replica in each region
  devices-per-mec: 1

backbone:
  regions: [us-west-2, eu-west-1, sa-east-1, ap-southeast-2]
  rate: 1000 Gbit/s

learning:
  mode: timing-only

consensus:
  processing: 598 us          # fitted to the time of the leader
  store: 0 s
  block-header: 8 bit
  leader: first               # us-west-2
  client: eu-west-1
  replies: 3
