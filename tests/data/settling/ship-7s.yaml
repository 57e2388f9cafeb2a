# Logs are shipped every 7s.
scenario: v1
name: ship-7s
duration: 20s
topology: {regions: {east: {nodes: 1}, west: {nodes: 1}, internet: {}}}
components: {db: {kind: database, primary: east, replicas: [west], replication: {mode: async}, primary-backup: {lag: 7s}, promote: {policy: manual, decision: 10s}}}
workload: [{name: users, target: db, clients: {west: 2}, rate: 4/s, keys: {count: 100000}, mix: {write: 100%}}]
