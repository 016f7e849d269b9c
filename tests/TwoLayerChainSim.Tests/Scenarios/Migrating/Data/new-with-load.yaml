# yaml-language-server: $schema=scenario.schema.json
# Run it:     twolayerchain compare new-with-load.yaml
# Other keys: twolayerchain list --keys
name: "new-with-load"
environment: metro-5g          # measured links, devices and model size
episodes: 1                    # rounds of federated learning
replications: 1                # more give narrower intervals

network:
  mec-nodes: 8                 # sites
  devices-per-mec: 2           # devices at each site

load:
  tasks: 1                     # models that all shards train
  task-cells: 0                # sites of each task; 0 for all

learning:
  parameters: 25000            # model size for transfers and training times
  mode: timing-only            # real also measures accuracy

attacks:
  malicious-fraction: 0.0625   # share of the devices that attack
  placement: with-sites
  label-attack: none
  update-attack: sign-reversal
  update-strength: 500
  malfunctioning-mec-nodes: 0  # sites that add noise
  malicious-mec-nodes: 1       # compromised sites

consensus:
  entry-processing: 0.33 ms
  leader: auto                 # Raft keeps its leader, and so does PBFT under a load

transactions:
  total: 50
  arrivals: even

gmuc:
  chains: area
  batch-time: 0.2 s
  batch-count: 500
  shared-sending: true

compare:
  designs: [two-layer]
  axes: ["transactions=0,50"]

# Values that you did not choose. A line that you edit above counts as chosen.
# Default: environment=metro-5g
# Assumed by --transactions: episodes=1 in place of the default 8
# Assumed by --transactions: replications=1 in place of the default 4
# Assumed by --transactions: learning.parameters=25000
# Assumed by --transactions: learning.mode=timing-only
# Implied by --compromised: attacks.malicious-fraction=0.0625 in place of the default 0
# Implied by --compromised: attacks.placement=with-sites
# Implied by --compromised: attacks.label-attack=none
# Implied by --compromised: attacks.update-attack=sign-reversal
# Implied by --compromised: attacks.update-strength=500
# Assumed by --transactions: consensus.entry-processing=0.33 ms
# Assumed by --transactions: transactions.arrivals=even
# Assumed by --transactions: gmuc.batch-time=0.2 s
# Assumed by --transactions: gmuc.batch-count=500
# Assumed by --transactions: compare.designs=[two-layer] in place of the default [two-layer, flchain, blockfl-pow, vanilla-plain]
# Implied by --transactions: compare.axes=["transactions=0,50"]
