# yaml-language-server: $schema=scenario.schema.json
# The evaluation section of a typical paper: a contract with IPFS beside FedAvg, against the number of clients.
#   twolayerchain sweep smart-contract
# docs/model/designs/smart-contract.md shows how to adapt it; README.md in this folder has all keys.
name: smart-contract
description: Accuracy, round time, traffic, ledger size and gas of a smart contract with IPFS, beside FedAvg
environment: feng2022
scheme: smart-contract
seed: 1
episodes: 10
replications: 3

network:
  mec-nodes: 3                # the servers; each has a third of the clients
  wired-rate: 100 Mbit/s      # of each client

radio:
  access-mean: 10 ms          # from a client to its server
  access-deviation: 2 ms

backbone:
  delay-mean: 10 ms           # between servers
  delay-deviation: 2 ms

smart-contract:
  block-period: 1 s
  payload: hash               # models lie in the store; calldata and storage put them on the chain
  scorers: 0                  # or the size of a committee, or all

learning:
  samples-per-device: 200

consensus:
  block-header: 600 B         # as in Ethereum

compare:
  variants:
    Smart contract: {scheme: smart-contract}
    FedAvg: {scheme: vanilla-plain}

sweep:
  axes:
    - network.devices-per-mec=4,8,16,32    # clients per server
  metrics: [accuracy, delay, bytes_total, ledger_bytes, gas]
