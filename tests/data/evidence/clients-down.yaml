# The outage takes the quorum and every client. Right: unknown.
scenario: v1
name: clients-down
duration: 40s
topology: {regions: {east: {cloud: aws, nodes: 2}, west: {cloud: gcp, nodes: 1}}}
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, clients: {east: 3}, starts: 1s}]
faults: [{id: out, at: 10s, inject: cloud-outage, cloud: aws}]
expect:
  - {that: "availability > 99.9%"}
