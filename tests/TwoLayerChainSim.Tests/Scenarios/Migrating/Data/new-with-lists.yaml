# yaml-language-server: $schema=scenario.schema.json
# Run it:     twolayerchain compare new-with-lists.yaml
# Other keys: twolayerchain list --keys
name: "new-with-lists"
environment: metro-5g          # measured links, devices and model size
episodes: 8                    # rounds of federated learning
replications: 4                # more give narrower intervals

network:
  mec-nodes: 8                 # sites
  devices-per-mec: 2           # devices at each site

attacks:
  malicious-fraction: 0        # share of the devices that attack
  malfunctioning-mec-nodes: 0  # sites that add noise

consensus:
  leader: auto                 # Raft keeps its leader, and so does PBFT under a load

compare:
  designs: [two-layer, flchain, blockfl-pow, vanilla-plain]
  axes: ["attackers=0,20%", "sites=4,8 with devices=16"]

# Values that you did not choose. A line that you edit above counts as chosen.
# Default: environment=metro-5g
