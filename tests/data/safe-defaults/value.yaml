# Without a mode, this would crash all three nodes.
scenario: v1
name: value
duration: 4s
topology: {regions: {eu: {nodes: 2}, us: {nodes: 1}}, links: [{between: [eu, us], latency: 5ms}]}
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s}]
faults: [{at: 2s, inject: crash, value: 1}]
