scenario: v1
name: lost-replies
duration: 10s
topology: {regions: {dc: {nodes: [n1, n2, n3, a]}}}
components:
  db: {kind: database, runs-on: [n1, n2, n3], shards: 3, replication: {factor: 1}}
  api: {kind: service, runs-on: [a], workers: 4, while-waiting: held, calls: [db]}
workload: [{name: w, target: api, rate: 30/s, keys: {count: 300}}]
faults: [{id: cut, at: 3s, for: 4s, inject: partition, groups: [[n2], [a]], direction: from}]
