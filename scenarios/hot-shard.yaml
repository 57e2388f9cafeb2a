# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: hot-shard
title: "Hot keys with range and hash partitioning: does splitting the hot shard stop the overload?"
description: >
  Eight shards can each handle 250 requests/s. Of 600 requests/s, 60% go to four adjacent keys or to a single key.
  With range partitioning, the shard that holds the four keys fills its queue and rejects requests. A split relieves
  it, whether an administrator triggers it at 30 s or the database does so automatically. Hash partitioning spreads
  adjacent keys from the start. Neither splitting nor hashing helps against a single hot key.
tags: [sharding, hot-key, overload]

seed: 77
duration: 60s
warmup: 5s

params:
  partition: range
  hot: hot(4, 60%)
  split: operator
  split-load: off

matrix:
  partition: [range, hash]
  hot: ["hot(4, 60%)", "hot(1, 60%)"]
  split: [operator, automatic]
  exclude:
    - {partition: hash, split: automatic}
    - {hot: "hot(1, 60%)", split: automatic}
  include:
    - {split: automatic, partition: range, hot: "hot(4, 60%)", split-load: 220/s}

topology:
  regions:
    lab: {zones: [a, b, c], nodes: [n1, n2, n3, n4, n5, n6]}
  links:
    - within: [lab]
      latency: {p50: 300us, p99: 1ms}

components:
  products-db:
    kind: database
    shards: 8
    partition: {by: "${partition}", split-at: [k4, k5, k6, k7, k8, k9, k95], automatic: {split-load: "${split-load}"}}
    replication: {factor: 3}
    capacity: 250/s                       # per shard leader
    service-time: {p50: 2ms, p99: 10ms}
    queue: {limit: 100, when-full: reject}
    repeat-after: 2s

workload:
  - name: shoppers
    clients: {lab: 12}
    target: products-db
    rate: 600/s
    keys: {count: 1000, pick: "${hot}"}
    mix: {read: 95%, write: 5%}
    timeout: 3s

faults:
  - id: split
    at: 30s
    inject: split-shard
    component: products-db

expect:
  - that: products-db.rejected == 0
    during: 40s..60s
    unless: {hot: "hot(1, 60%)"}
  - that: products-db.rejected > 0         # a single key cannot be split
    during: 40s..60s
    when: {hot: "hot(1, 60%)"}
  - that: max(products-db.queue, shard=hottest) >= 90
    during: 10s..30s
    when: {partition: range, split: operator}
  - that: products-db.rejected == 0            # the automatic split happens well before the manual one
    during: 20s..30s
    when: {split: automatic}
  - that: products-db.ranges-split >= 1
    during: 0s..60s
    when: {split: automatic}
  - that: products-db.misrouted == 0
  - that: lost_writes == 0

reached: [resharding-done]

report:
  store: lean
