# The recording aimed/cassandra-x-cut-8 was out for 13.7 s.
scenario: v1
name: cassandra-cut
duration: 40s
topology: {regions: {dc: {nodes: [n1, n2, n3]}}}
components: {db: {product: cassandra, consistency_level: ALL}}
workload: [{name: users, target: db, rate: 16/s, arrival: constant}]
faults: [{id: cut, at: 10s, for: 8s, inject: partition, groups: [[n3], [n1, n2]]}]
expect: [{that: unavailability > 12s}, {that: unavailability < 15s}]
