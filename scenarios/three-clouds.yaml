scenario: v1
name: three-clouds
title: "Strong, session or eventual consistency in three clouds: what does each guarantee, sustain and cost?"
description: >
  A database has a replica in AWS, Google Cloud and Azure, and Europe is cut off for six seconds. Strong consistency
  pays a round trip between clouds for each request, and its leader does all the work. Session and eventual
  consistency answer locally, and can return stale data. 'simlab compare three-clouds' also measures the guarantees,
  capacity, failures and cost of each. Add '--set shards=4' to see which guarantees break across shards.
duration: 20s
warmup: 3s
params: {level: strong, shards: 1}
matrix: {level: [strong, session, eventual]}
topology:
  regions:
    east: {cloud: aws, nodes: 1, cores: 1}
    west: {cloud: gcp, nodes: 1, cores: 1}
    europe: {cloud: azure, nodes: 1, cores: 1}
  links:
    - {between: [east, west], latency: 30ms}
    - {between: [east, europe], latency: 40ms}
    - {between: [west, europe], latency: 70ms}
  cost: {node-hour: $0.20/h}
components:
  db: {kind: database, shards: "${shards}", replication: {consistency: "${level}"}, cpu: {read: 2ms, write: 4ms}}
workload:
  - {name: users, target: db, clients: {east: 4, west: 4, europe: 4}, rate: 50/s, keys: {count: 200}, mix: {read: 80%, write: 20%}}
faults:
  - {id: cut, at: 8s, for: 6s, inject: partition, groups: [[europe], [east, west]]}
availability:
  target: 99.99%
  failures: {region: {rate: 0.5/year, repair: 4h}}
expect:
  - {that: history(users) is linearizable, when: {level: strong}}
  - {that: availability > 99%, during: cut, unless: {level: strong}}

report:
  store: lean
