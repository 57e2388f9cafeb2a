scenario: v1
name: my-lock
duration: 60s
topology: {regions: {dc: {nodes: 3}}}
components:
  locks: {product: etcd}   # or any other product
  files: {product: patroni, fencing: true}
workload:
  - {name: jobs, kind: lock, target: locks, guards: files, lease: 10s, hold: 2s, think: 1s, clients: {dc: 3}, keys: {count: 1}}
faults: [{id: gc, inject: pause, roles: [lock-holder], at: 10s, for: 15s}]
expect: [{that: history(jobs) is fenced}]
