scenario: v1
name: retry-storm
duration: 80s
params: {rate: 56/s}
matrix: {rate: [56/s, 20/s]}
topology: {regions: {dc: {nodes: [w1, d1]}}}
components:
  web: {kind: service, runs-on: [w1], workers: 100, calls: [db], call-timeout: 1s, policy: {retry: {max: 1, backoff: constant(0ms)}}}
  db: {kind: database, runs-on: [d1], shards: 1, replication: {factor: 1}, capacity: 60/s}
workload: [{name: users, target: web, rate: "${rate}", timeout: 3s, mix: {read: 100%}, keys: {count: 1000, preload: true}}]
faults: [{id: switch, at: 10s, for: 10s, inject: clog, link: [w1, d1]}]
expect:
  - {that: availability < 5%, during: 60s..75s, when: {rate: 56/s}}
  - {that: availability > 99%, during: 60s..75s, when: {rate: 20/s}}
