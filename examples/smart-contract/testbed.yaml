# The testbed of measured.csv: anvil 1.7.1 (an Ethereum node) and kubo 0.40.1 (IPFS) on one host.
# `twolayerchain reproduce real/smart-contract` sets the sizes and the chain of each row; see docs/evidence/validation.md.
name: contract-testbed
description: A contract on a local Ethereum node, with IPFS as its store
scheme: smart-contract
episodes: 11
replications: 20
environment: feng2022

smart-contract:
  block-lead: 0 s             # anvil takes every transaction that it has

consensus:
  confirmations: 0
  signature-size: 0 bit

network:
  mec-nodes: 3
  devices-per-mec: 4
  wired-rate: 10000 Gbit/s    # all links were loopback

radio:
  access-mean: 0 s
  access-deviation: 0 s

backbone:
  delay-mean: 0 s
  delay-deviation: 0 s
  rate: 10000 Gbit/s

# Training and scoring were sleeps. At 1 GHz these values give 3 s to train and 0.2 s to score an update.
devices:
  cpu-min: 1 GHz
  cpu-max: 3 GHz
learning:
  mode: timing-only
  parameters: 25000
  operations: 1000000
  samples-per-device: 100
  local-epochs: 5
