# The Hyperledger Fabric network of measured.csv: one endorser under a fixed-rate load. See docs/model/chains.md.
name: fabric
description: Transaction latency of Hyperledger Fabric's block cutter
scheme: flchain               # one chain among the MEC nodes
episodes: 1
replications: 1               # arrivals and links are deterministic
environment: feng2022

load:
  tasks: 1                    # the block cutter needs load.tasks above 0
  task-cells: 1

transactions:
  rate: 160
  arrivals: even

gmuc:
  batch-time: 0.5 s           # BatchTimeout
  batch-count: 500            # MaxMessageCount

consensus:
  store: 7.82 ms              # fitted: the time per block
  entry-processing: 0.123 ms  # fitted: the time per transaction
  processing: 0 ms
  leader: first

flchain:
  consensus: raft

network:
  mec-nodes: 4                # followers check the entries; with instant links their number does not matter
  devices-per-mec: 1

backbone:                     # the two fitted times include the network
  delay-mean: 0 ms
  delay-deviation: 0 ms
  rate: 1000 Gbit/s

# The learning task only sets the length of the run: its one device trains for about ten seconds.
learning:
  mode: timing-only
devices:
  cpu-min: 1 GHz
  cpu-max: 1 GHz
  cycles-per-operation: 100
