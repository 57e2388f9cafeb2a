# A read sees the latest write if R + W > RF, as with QUORUM for both (Cassandra documentation, "Dynamo").
scenario: v1
name: cassandra-quorum
duration: 30s
topology: {regions: {dc: {nodes: [c1, c2, c3]}}}
components: {db: {product: cassandra, consistency_level: ONE}}
workload: [{name: users, target: db, clients: {dc: 4}, rate: 15/s, keys: {count: 10}, mix: {read: 60%, write: 40%}}]
faults: [{id: cut, at: 5s, for: 10s, inject: partition, groups: [[c1], [c2, c3]], clients: spared}]
expect: [{that: stale_reads == 0}]
