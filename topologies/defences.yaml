# yaml-language-server: $schema=scenario.schema.json
# Which defence stops which attack on which data: FLchain with rules of aggregation and checks of updates. For the command sweep;
# README.md in this folder has all keys.
name: defences
description: Attack x defence x partition, where a defence that wins on one kind of data loses on another
environment: feng2022
seed: 1
episodes: 15
replications: 3
scheme: flchain

attacks:
  malicious-fraction: 0.3
  target-from: 7
  target-to: 1

network:
  mec-nodes: 3
  devices-per-mec: 10

sweep:
  axes:
    - attacks.label-attack+attacks.update-attack=none+none,flip+none,targeted+none,none+noise,none+sign-reversal,none+copy
    - aggregation.rule+aggregation.check=fedavg+none,fedavg+reference,median+none,multi-krum+none,centred-clipping+none
    - learning.partition=iid,label-shards
  metrics: [accuracy, honest_used, malicious_kept_out, recall_7]
