# Logs are shipped every 7s, while a busier store in the other region loses nothing.
scenario: v1
name: ship-and-others
duration: 20s
topology: {regions: {east: {nodes: 1}, west: {nodes: 1}}}
components:
  db: {kind: database, primary: east, replicas: [west], replication: {mode: async}, primary-backup: {lag: 7s}, promote: {policy: manual, decision: 10s}}
  other: {kind: kv-store, consistency: linearizable, runs-on: [west]}
workload:
  - {name: users, target: db, clients: {west: 2}, rate: 4/s, keys: {count: 100000}, mix: {write: 100%}}
  - {name: others, target: other, clients: {west: 2}, rate: 40/s, keys: {count: 100000}, mix: {write: 100%}}
