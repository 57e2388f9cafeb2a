# A restore takes 30 min.
scenario: v1
name: restore-30m
duration: 20s
topology: {regions: {east: {nodes: 1}, west: {nodes: 1}, internet: {}}}
components: {db: {kind: database, primary: east, replicas: [west], replication: {mode: async}, promote: {policy: manual, decision: 0s, takes: 30m}}}
workload: [{name: users, target: db, clients: {west: 2}, rate: 4/s, keys: {count: 100000}, mix: {write: 100%}}]
