# More updates than a chain always retains, so that it takes a snapshot.
scenario: v1
name: long-chain
duration: 12s
topology: {regions: {lab: {nodes: 1}}}
components:
  db: {kind: database, shards: 1, replication: {protocol: chain}, chain: {snapshot-after: 100}}
workload: [{name: users, target: db, rate: 300/s, lasts: 5s, mix: {write: 100%}}]
