# yaml-language-server: $schema=scenario.schema.json
# Hierarchical FedAvg: what several rounds within each site save. An episode is one round within the sites.
# For the command sweep; README.md in this folder has all keys.
name: hierarchical
description: Accuracy, time and traffic against the rounds within each site per global round, as in hierarchical FedAvg
environment: cross-silo
seed: 1
episodes: 10                # a multiple of each exchange interval
replications: 4
scheme: flchain-edge        # two-layer's update check would exclude honest devices if the sites hold different classes

network:
  mec-nodes: 4
  devices-per-mec: 10

# Each site is a shard of its own.
gmuc:
  shards: 4                 # equal to network.mec-nodes, and at most 100
  shard-mec-nodes: 1
  strategy: cooperation

learning:
  parameters: 25557032        # times for ResNet-50 on images of 224 x 224 pixels
  operations: 4089000000

sweep:
  axes:
    - gmuc.exchange-interval=1,5    # episodes between two averages over the sites
  metrics: [accuracy, delay, bytes_backbone]
