# CockroachDB serves these requests through a follower.
scenario: v1
name: leaseholder-behind-follower
duration: 30s
topology: {regions: {dc: {nodes: [n1, n2, n3]}, users: {}}, links: [{between: [dc, users], latency: 1ms}]}
components: {db: {product: cockroachdb}}
workload: [{name: users, target: db, clients: {users: 2}, rate: 20/s}]
faults: [{id: cut, at: 10s, for: 15s, inject: partition, groups: [[users], [n1]]}]
expect: [{that: availability > 80%}]
