# Logs are shipped every 20s, and the promotion that loses them comes after the first window.
scenario: v1
name: ship-hung
duration: 20s
topology: {regions: {east: {nodes: 1}, west: {nodes: 1}, internet: {}}}
components: {db: {kind: database, primary: east, replicas: [west], replication: {mode: async}, primary-backup: {lag: 20s}, promote: {policy: manual, decision: 3m}}}
workload: [{name: users, target: db, clients: {west: 2}, rate: 4/s, keys: {count: 100000}, mix: {write: 100%}}]
