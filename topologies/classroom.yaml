# yaml-language-server: $schema=scenario.schema.json
# The two-layer design, small enough to watch: twolayerchain why classroom --play
# Keys that are not written here have the defaults of README.md in this folder.
name: classroom
description: Two shards of four cells, in which an attacker is excluded and a corrupt relay is refetched
environment: feng2022
seed: 4                       # with this seed, the longest episode has an exclusion and a refetch
episodes: 3
replications: 3
scheme: two-layer

network:
  mec-nodes: 8
  devices-per-mec: 6

gmuc:
  shards: 2
  shard-mec-nodes: 4          # the smallest shard that tolerates a faulty member
  strategy: cooperation       # the shards average their models ...
  exchange-interval: 1        # ... after every episode

consensus:
  leader: turns               # so that three episodes show three leaders

learning:
  model: softmax

attacks:
  malicious-votes: true       # the attackers also vote for their updates
  malicious-fraction: 0.06    # 3 of the 48 devices flip their labels
  malfunctioning-mec-nodes: 1 # in each episode, drawn anew

compare:
  designs: []                 # the figures of the paper, in place of a plain comparison
  defence: same               # every design gets the update check of two-layer
  accuracy-schemes: [two-layer, flchain, vanilla-plain]
  delay-schemes: [two-layer, flchain, vanilla-plain]
  delay-devices: [6]
  delay-replications: 4
  delay-episodes: 3
