# Hash of the varied values e3b0c44298fc
# Chosen name, environment, episodes
# Chosen replications, network.mec-nodes, network.devices-per-mec
# Chosen learning.mode, attacks.malicious-fraction, attacks.malfunctioning-mec-nodes
# Chosen consensus.leader, compare.designs
# Effective scenario: every key with its value.
# Model revision 10.
name: "question"
description: ""
seed: 1
environment: metro-5g
time-unit: 0.1 s
delays: all
episodes: 1
replications: 1
scheme: two-layer
incentive: none
budget: 0
hiring: fill-budget
pay-for: used-updates
device-rules: built-in
device-table: auto
faults: []
input-files: []
columns: []
network:
  mec-nodes: 4
  devices-per-mec: 2
  device-file: none
  overheads: true
  wired-rate: 0 bit/s
  servers-fail: true
  cell-radius: 500 m
  min-distance: 35 m
  device-spacing: 3 m
  placement: hot-spot
  hot-spot-radius: 50 m
  hot-spot-distance-min: 50 m
  hot-spot-distance-max: 400 m
load:
  tasks: 0
  task-cells: 3
  placement: near
  parameters: []
  task-episodes: 0
backbone:
  file: none
  sites: first
  site-names: []
  server-site: ""
  cells-at-sites: true
  reach-radii: 3
  largest-component: false
  missing-position: refuse
  delay-mean: 0.79 ms
  delay-deviation: 0.29 ms
  truncation: resample
  rate: 1 Gbit/s
  link-changes: []
  transfer: store-and-forward
  usable-share: 0.9
  slow-start: true
  routes: lowest-delay
  tcp-window: 0 B
  regions: []
  round-trips: none
  port: shared
devices:
  trace-file: none
  uplink-factor: 1
  downlink-factor: 1
  cpu-min: 1 GHz
  cpu-max: 3 GHz
  cpu-shares: ["0.63 GHz=53", "1.76 GHz=46", "5.8 GHz=0.4"]
  cpu-spread: 0.2
  consensus-cpu: 1.17 GHz
  cycles-per-operation: 1
  hash-rate: 0 bit/s
  energy-coefficient: 0
  power: measured
radio:
  uplink-bandwidth: 12.5 MHz
  downlink-bandwidth: 10.7 MHz
  rate-model: shannon
  neighbour-load: 0
  bs-power: 43 dBm
  device-power: 23 dBm
  noise-density: -174 dBm/Hz
  bs-noise-figure: 5 dB
  device-noise-figure: 9 dB
  path-loss: macro
  shadowing: 0 dB
  fading: block
  coherence-time: 10 ms
  outage-gain: -20 dB
  contention: equal-share
  downlink: multicast
  access-mean: 8.9 ms
  access-deviation: 2.3 ms
d2d:
  enabled: true
  link-choice: faster
  range: 400 m
  relays: none
  channels: 20
  channel-bandwidth: 1 MHz
  spectrum: uplink
  path-loss: distance-power
  delay-mean: 15 ms
  delay-deviation: 5 ms
  scheduling: min-max
movement:
  model: none
  speed: 1.4 m/s
  speed-spread: 0.5
  pause: 0 s
  memory: 0.9
  trace-file: none
  trace-offset: 0 s
  handover: forward
  churn: 0.08
learning:
  data: generated
  label: "none"
  device-column: "none"
  site-column: "none"
  ignore: []
  categories: []
  split: "none"
  data-name: "none"
  data-sha256: "any"
  train-samples: 10000
  test-samples: 5000
  samples-per-device: 300
  validation-samples: 300
  validation-source: balanced
  partition: iid
  dirichlet-alpha: 0.5
  shards-per-device: 2
  quantity-deviation: 0.5
  model: mlp
  hidden-units: 32
  parameters: 1663370
  operations: 12273152
  program: []
  program-sha256: "any"
  program-timeout: 600 s
  learning-rate: 0.1
  batch-size: 32
  local-epochs: 2
  proximal: 0
  mode: timing-only
  deadline: 0 s
collection:
  sample: 1
  share: 1
  deadline: 0 s
  minimum: 0
  drop-out: 0
privacy:
  noise: none
  clip: 2
  epsilon: 60
  budgets: []
  delta: 1E-05
  protects: sample
  formula: exact
  decay: false
  group: 0
  threshold: 0.6666666666666666
  probe: false
compression:
  keep: 1
  bits: 32
  error-feedback: true
attacks:
  malicious-fraction: 0
  placement: random
  label-attack: flip
  target-from: 1
  target-to: 7
  targets-by-position: false
  backdoor-share: 0.32
  trigger-size: 5
  update-attack: none
  update-strength: 1
  knowledge: task
  alie-z: 0
  min-max-direction: deviation
  overstated-samples: 1
  skip-training: false
  strike-reputation: 0
  first-episode: 1
  malicious-votes: true
  sybil-identities: 1
  whitewashing: false
  whitewashing-wait: 0
  detected: auto
  detected-first: auto
  suspected: 0
  malfunctioning-mec-nodes: 0
  malfunction: gaussian
  malfunction-strength: 3
  lying-mec-nodes: false
  malicious-mec-nodes: 0
  mec-attack: collude
aggregation:
  rule: fedavg
  cell-rule: auto
  program-rule: auto
  mixing: none
  assumed-malicious: 0.3
  check: none
  failover: true
  at-edge: false
  reference-threshold: -0.05
  reference-memory: 0
  norm-bound: 2
  roni-tolerance: 0.3
  cosine-threshold: 0
  watermark-snr: 6 dB
consensus:
  processing: 0.086 ms
  device-processing: 2.8
  relay-processing: 0
  entry-processing: 0 t
  workers: 1
  store: 20 ms
  block-header: 200 kbit
  vote-size: 512 B
  signature-size: 64 B
  fork-policy: restart
  confirmations: 1
  relay: once
  early-broadcast: true
  stake-skew: 0
  leader: auto
  client: ""
  replies: 0
  view-timeout: 35 t
  view-growth: doubling
  views-max: 8
  patience: auto
transactions:
  rate: 0
  total: 0
  cross-shard: auto
  arrivals: batches
  size: 512 B
  batch-size: 500 kB
  batch-time: 0.1 s
two-layer:
  lmuc-consensus: pbft
  lmuc-committee: all
  lmuc-view-timeout: 10 t
  vote-record: true
  uplink: updates
  opinions: mec
  cross-chain: aggregate
  certificate-check: true
  selection-threshold: 0.5
  probation: 5
  newcomer-probation: 0
  selected-devices: all
  quality-check: reference
  early-validation: true
  reference-trainer: mec-node
  mec-cpu: 10 GHz
  lmuc-mining-rate: 1 Hz
reputation:
  kappa: 0.4
  slot-interactions: 1
  uncertainty-weight: 0.5
  freshness: 0.8
  max-gain: 1
  rejection-weight: 1
  success-probability-min: 0.8
  success-probability-max: 1
gmuc:
  consensus: pbft
  shards: 1
  shard-mec-nodes: all
  validators: all
  strategy: isolation
  exchange-interval: 5
  chains: task
  members: 4
  block-limit: 2 MB
  window: auto
  batch-time: 0 s
  batch-count: 0
  shared-sending: false
  block-content: digests
blockfl:
  mining-rate: 0 Hz
  wait: 50 ms
  attacker-share: 0
  download: updates
  consensus: pbft
flchain:
  consensus: pbft
  mode: synchronous
  transfer: block
  block-share: 0.5
  block-timeout: 1000 s
  staleness-exponent: 0.5
blade-fl:
  clients: all
  peers: 4
  block-time: 2 s
  stake: 10
  sample-cost: 0.01
  block-reward: 3
  deposit: 100000
crowdsensing:
  reward: 10
  leakage-slope: 3
  leakage-constant: 2
  max-value: 50
  max-profit: 500
  sensing-cost: 2
  loss-per-value: 4
  value-weight: 0.9
  solution: exact
  datum-samples: 10
  sample-size: 784 B
  message-size: 128 B
  reply-timeout: 10 t
  server-cpu: 10 GHz
  verification: 0.002 t
  submission-deadline: 600 t
  max-rounds: 2000
  consensus: pbft
  forged-submissions: 0
  replayed-submissions: 0
  server-capital: 1000
payment-game:
  leader: zero-determinant
  chi: 2
  phi: 0.1
  requestor: long-run-gradient
  adaptation-rate: 0.02
  first-q1: 0.5
  first-q2: 0.5
  defection-share: 0
  budget: 100000
  learning-reward: 1
  aggregation-reward: 1
  block-reward: 1
smart-contract:
  block-period: 1 s
  block-lead: 1 s
  gas-limit: 30000000
  update-gas: 76200
  round-gas: 161004
  poll: 0.5 s
  payload: hash
  store-request: 12 ms
  store-rate: 1.84 Gbit/s
  scorers: 0
  keep: 0.6
stackelberg:
  leader: exact
  client: exact
  rho: 1
  budget: 150
  mining-budget: 100
  xi: 0.1
  model-value: 100
  model-value-devices: 100
  deadline: 0 s
  pace: 504000000 Hz
  margin: 0.001
  shapley-reading: mean
  contribution-target: 1
  work-share-min: 1
contract:
  types: 3
  clustering: k-means
  rounds: 10
  reputation-min: 0.5
  accuracy-low: 0.2
  accuracy-high: 0.92
  logarithm: base10
  longest-time: 600
  budget-per-device: 100
  satisfaction: 800
  reward-cost: 1
  energy-coefficient: 2
  frequency-unit: 705600000 Hz
  reward-unit: 0.01
  patience: 2
  block-reward: 1
  relay-reward: 1
plain-deadline:
  share: 0.75
compare:
  designs: [two-layer, flchain, blockfl-pow, vanilla-plain]
  accuracy-schemes: [vanilla-ideal, two-layer, flchain, blockfl-pow]
  delay-schemes: [two-layer, two-layer-capped, flchain, blockfl-bft, vanilla-ideal]
  incentives: [none]
  defence: same
  target-accuracy: [0.85]
  capped-committee: 10
  delay-replications: 30
  delay-episodes: 1
  warm-up: 0
  delay-devices: [2, 5, 10, 15, 20, 30, 40, 50]
  delay-attackers: 0
  delay-mec-nodes: 0
  city-sites: []
  city-devices: 20
  stated-delays: false
  variants: {}
  edge: feng2022
  partition: iid
  paper-episodes: 0
  what-if: {}
  studies: {}
  trade-off: {}
  malicious-validators: 0
  malicious-fractions: []
  axes: []
  overrides: []
  answer: deployment
sweep:
  axes: []
  metrics: []
map:
  x: ""
  y: ""
  between: "scheme=two-layer,flchain,blockfl-bft"
  by: delay
plan:
  devices: 0
  sites: 0
  deadline: 0 s
  outages: 0
  model-size: 0 B
  vary: []
  prices: ["network.mec-nodes=1"]
  targets: []
  byzantine-mec-nodes: 1
  runs: 2000
  confirm: true
stress:
  byzantine-mec-nodes: [0, 1, 2, 3, 4, 5]
  malicious-devices: [0, 20, 40, 60]
  misbehaviours: [silent, equivocate, collude]
  targets: []
  taken: [0, 1, 2, 3]
  trials: 400
  schemes: [two-layer, flchain, vanilla-plain]
  replications: 3
  confirm: true
  suite: none
  attacks: [alie, bounded-backdoor, bounded-backdoor-placed, overstated, sybil-backdoor, fang, voters, voters-placed, sybil-voters, equivocation, equivocation-placed, mec-nodes, mec-nodes-placed]
  partitions: [iid, dirichlet]
  max-accuracy-loss: 0.05
  max-backdoor-success: 0.2
  max-undecided: 0.1
  max-slowdown: 3
expect:
  verdicts: [safe-and-live, outvoted]
