name: shards
episodes: 3
network: {mec-nodes: 8, devices-per-mec: 1}
learning: {mode: timing-only, model: softmax}
load: {tasks: 4, task-cells: 1}
gmuc: {block-limit: 1 kB, window: 1}
plan:
  vary: ['gmuc.shards=1,2', 'environment=feng2022,campus']
  targets: ['delay p80 <= 3 s']
