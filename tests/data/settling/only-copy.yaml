# The only node has every write, however many the run makes.
scenario: v1
name: only-copy
duration: 20s
topology: {regions: {east: {nodes: 1}, west: {}}}
components: {db: {kind: kv-store, consistency: linearizable, runs-on: [east]}}
workload: [{name: users, target: db, clients: {west: 2}, rate: 15/s, keys: {count: 100000}, mix: {write: 100%}}]
