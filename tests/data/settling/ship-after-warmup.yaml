# Logs are shipped every 45s, last during the warm-up.
scenario: v1
name: ship-after-warmup
warmup: 60s
duration: 80s
topology: {regions: {east: {nodes: 1}, west: {nodes: 1}, internet: {}}}
components: {db: {kind: database, primary: east, replicas: [west], replication: {mode: async}, primary-backup: {lag: 45s}, promote: {policy: manual, decision: 10s}}}
workload: [{name: users, target: db, clients: {west: 2}, rate: 4/s, keys: {count: 100000}, mix: {write: 100%}}]
