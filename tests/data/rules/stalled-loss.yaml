# The isolated primary acknowledges 5 writes a second for 10 to 20 s, and its successor has none of them.
scenario: v1
name: stalled-loss
duration: 90s
topology: {regions: {a: {nodes: [n1]}, b: {nodes: [n2, n3, n4, n5]}}}
components: {db: {kind: kv-store, product: patroni}}
workload: [{name: users, target: db, clients: {a: 2}, rate: 5/s, keys: {count: 100000}, mix: {write: 100%}}]
faults: [{id: cut, at: 10s, for: 60s, inject: partition, groups: [[a], [b]]}]
expect: [{that: lost_writes > 35}, {that: lost_writes < 125}]
