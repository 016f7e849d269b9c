# Cars between ten sites that stand 500 m apart along a road; see docs/model/devices.md.
name: road
description: Delay against the speed of cars on a road
environment: public-5g
episodes: 4
replications: 8

network: {mec-nodes: 10, devices-per-mec: 8}
backbone:
  file: sites.csv
  reach-radii: 20             # a car may drive the whole road
movement:
  model: random-waypoint
  speed-spread: 0.2
learning:
  mode: timing-only
  parameters: 500000          # a dense model of 2 MB trains in seconds, so the radio decides the delay
  operations: 500000

sweep:
  axes:
    - movement.speed=1 km/h,10 km/h,30 km/h,50 km/h,90 km/h,130 km/h
    - scheme=two-layer,flchain
  metrics: [delay]
