scenario: v1
name: two-clouds
duration: 100s
topology:
  regions: {east: {cloud: aws, nodes: 1}, west: {cloud: gcp, nodes: 1}}
  links: [{between: [east, west], latency: 30ms}]
components:
  db: {kind: database, primary: east, replicas: [west], replication: {mode: async}, promote: {policy: manual, decision: 15s, takes: 10s}}
workload: [{name: users, target: db, clients: {west: 2}, rate: 20/s, keys: {count: 100000}}]
faults: [{id: out, at: 20s, inject: cloud-outage, cloud: aws}]
expect: [{that: rto > 25s}, {that: rto < 30s}]    # 1 s to detect, 15 s to decide and 10 s to promote
