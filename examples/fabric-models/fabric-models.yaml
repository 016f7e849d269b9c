# The system of measured.csv: clients put whole model updates on a Hyperledger Fabric test network, whose chaincode
# averages them. docs/evidence/validation.md has the errors of the fit.
name: fabric-models
description: A round of federated learning with the models on Hyperledger Fabric
scheme: flchain
episodes: 1
replications: 1               # nothing is random
environment: feng2022

network:
  mec-nodes: 4                # the leader sends to all at once, so their number does not matter
  devices-per-mec: 5          # the clients
  wired-rate: 1 Gbit/s        # fitted: the rate at which a client encodes and sends a model, or gets and decodes one

load:                         # all clients use one gateway
  tasks: 1
  task-cells: 1

flchain:
  consensus: raft

consensus:
  leader: first
  processing: 0 ms            # the two fitted rates include all processing
  store: 0 ms

backbone:
  rate: 1 Gbit/s              # fitted: the rate at which the chain endorses, orders, stores and averages updates
  delay-mean: 0 ms            # everything runs on one machine
  delay-deviation: 0 ms

radio:
  access-mean: 0 ms
  access-deviation: 0 ms

# One sample of 10^9 multiply-adds at 6 GHz trains in one second, so devices.cycles-per-operation is the training time
# in seconds. measured.csv sets it to the time of a round without a chain.
learning:
  mode: timing-only
  parameters: 4972500         # 19.89 MB
  operations: 1000000000
  samples-per-device: 1
  local-epochs: 1
devices:
  cpu-min: 6 GHz
  cpu-max: 6 GHz
  cycles-per-operation: 31.5
