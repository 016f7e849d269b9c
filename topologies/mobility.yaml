# yaml-language-server: $schema=scenario.schema.json
# Devices that move between small cells while they learn: what speed costs. For the command sweep; see docs/model/devices.md.
# Keys that are not written here have the defaults of README.md in this folder.
name: mobility
description: Accuracy and delay against the speed of the devices
environment: feng2022
seed: 1
episodes: 20
replications: 5

network:
  mec-nodes: 7                # a cell and its six neighbours
  devices-per-mec: 6
  cell-radius: 100 m          # small cells, so that devices often leave them
  min-distance: 10 m
  placement: uniform

devices:
  cycles-per-operation: 100   # training takes seconds, as that of a larger model

learning:
  samples-per-device: 100
  train-samples: 6500
  test-samples: 1000

attacks:
  malicious-fraction: 0.3

movement:
  model: random-waypoint

sweep:
  axes:
    - movement.speed=0 m/s,1 m/s,3 m/s,10 m/s,30 m/s
    - scheme=two-layer,flchain
    - movement.handover=forward,drop
  metrics: [accuracy, delay]
