scenario: v1
name: stale
seed: 3
duration: 4s
topology:
  regions:
    r:
      nodes: [n1, n2, n3, n4, n5]
components:
  db:
    kind: kv-store
    protocol: raft
    raft:
      reads: local
workload:
  - name: users
    target: db
    clients:
      r: 10
    roam: 100%
    rate: 30/s
    keys:
      count: 2
faults:
  - id: down
    inject: crash
    nodes: [n2]
    at: 600ms
    for: 3s
expect:
  - that: "history(users) is linearizable"
