# About 500 writes (10 s at 50/s) exist only in a cloud that never returns; RPO is about 10 s.
scenario: v1
name: d2-cloud-never-returns
duration: 60s
topology: {regions: {a: {cloud: aws, nodes: 1}, g: {cloud: gcp, nodes: 1}}}
components: {db: {kind: kv-store, consistency: eventual}}
workload: [{name: users, clients: {a: 5, g: 5}, target: db, rate: 100/s, keys: {count: 1000000}, mix: {write: 100%}}]
faults: [{id: cut, at: 10s, for: 10s, inject: partition, groups: [[a],[g]]},{id: out, at: 20s, inject: cloud-outage, cloud: aws}]
expect:
  - {that: "lost_writes > 400"}
  - {that: "rpo > 9s"}
  - {that: "rpo < 11s"}
