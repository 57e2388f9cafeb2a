# 1 ms of extra latency for 5 s destroys no data, so its RPO is 0.
scenario: v1
name: d8-rpo-of-harmless-fault
duration: 130s
topology: {regions: {a: {cloud: aws, nodes: 1}, g: {cloud: gcp, nodes: 1}, z: {cloud: azure, nodes: 1}}}
components: {db: {kind: kv-store, consistency: eventual}}
workload: [{name: users, clients: {a: 4, g: 4, z: 4}, target: db, rate: 100/s, keys: {count: 200}}]
faults: [{id: out, at: 60s, for: 5s, inject: latency, link: [a, g], add: 1ms}]
expect:
  - {that: "rpo == 0s", during: out}
  - {that: "lost_writes > 0"}   # routine last-writer-wins conflicts
