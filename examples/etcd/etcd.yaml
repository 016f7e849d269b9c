# The etcd cluster of measured.csv. docs/calibrate.md walks through it.
name: etcd
description: A put on an etcd cluster of five members
scheme: flchain               # one chain among the MEC nodes
episodes: 1
replications: 1               # the links have fixed delays

network:
  mec-nodes: 5                # one per member
  devices-per-mec: 1

backbone:
  round-trips: round-trips.csv
  rate: 1000 Gbit/s           # a put of 256 bytes takes no time to send

flchain:
  consensus: raft

consensus:
  leader: n1
  client: n1
  replies: 1                  # the client trusts the leader's answer
  processing: 1 ms            # a guess, which calibrate replaces

attacks:
  malicious-fraction: 0
  malfunctioning-mec-nodes: 0

learning:
  mode: timing-only
