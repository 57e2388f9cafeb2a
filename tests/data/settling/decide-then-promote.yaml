# A decision of 9 min and a promotion of 9 min add up.
scenario: v1
name: decide-then-promote
duration: 20s
topology: {regions: {east: {nodes: 1}, west: {nodes: 1}, internet: {}}}
components: {db: {kind: database, primary: east, replicas: [west], replication: {mode: async}, promote: {policy: manual, decision: 9m, takes: 9m}}}
workload: [{name: users, target: db, clients: {west: 2}, rate: 4/s, keys: {count: 100000}, mix: {write: 100%}}]
