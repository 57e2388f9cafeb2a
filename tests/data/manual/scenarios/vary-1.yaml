scenario: v1
name: patroni
duration: 70s
topology: {regions: {a: {nodes: [p1]}, b: {nodes: [p2]}, c: {nodes: [p3]}}}
components: {db: {product: patroni}}
workload: [{name: users, clients: {a: 2, b: 2}, target: db, rate: 8/s, keys: {count: 10000}, mix: {write: 100%}}]
faults: [{id: cut, at: 10s, for: 45s, inject: partition, groups: [[a], [b, c]]}]
expect: [{that: lost_writes == 0}]
