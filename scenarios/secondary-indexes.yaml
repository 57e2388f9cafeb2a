# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: secondary-indexes
title: "Local, asynchronous global and transactional global secondary indexes: what do they cost, and are they stale?"
description: >
  A database with eight shards indexes one attribute. With a local index, a write touches one shard and a query
  touches all eight. A global index is partitioned by the attribute, so a query touches one shard. If it is updated
  asynchronously, queries miss recent writes, especially when a node crashes at 12 s. If it is updated
  transactionally, queries are never stale but writes are slower. The workload also scans key ranges, which touches
  few shards with range partitioning and all shards with hash partitioning.
tags: [sharding, index, query, staleness]

seed: 12
duration: 30s
warmup: 2s

params:
  index: local
  partition: range
  isolation: off
  kind: local
  update: async

matrix:
  partition: [range, hash]
  index: [local, global-async, global-transactional]
  include:
    - {index: global-async, kind: global}
    - {index: global-transactional, kind: global, update: transactional, isolation: strict-serializable}

topology:
  regions:
    lab: {zones: [a, b, c], nodes: [n1, n2, n3, n4, n5, n6]}
  links:
    - within: [lab]
      latency: {p50: 300us, p99: 1ms}

components:
  db:
    kind: database
    shards: 8
    partition: {by: "${partition}", slots: 64, split-at: [k, k2, k3, k4, k5, k6, k7]}
    replication: {factor: 3}
    isolation: ${isolation}
    index: {kind: "${kind}", update: "${update}"}
    disk: {fsync: {p50: 1ms, p99: 3ms}}

workload:
  - name: shop
    kind: records
    clients: {lab: 8}
    target: db
    rate: 200/s
    keys: {count: 200, pick: uniform}
    attributes: 16
    stretch: 12
    mix: {read: 40%, write: 40%, query: 10%, scan: 10%}
    timeout: 2s
    retry: {max: 3, attempt-timeout: 500ms}

faults:
  - id: power-cut
    at: 12s
    for: 3s
    inject: crash
    nodes: [n2]

check:
  - history: shop
    models: [linearizable, fresh-queries]
    severity: warn

expect:
  - that: history(shop) is linearizable
  - that: lost_writes == 0
  - that: db.misrouted == 0
    unless: {index: global-transactional}        # this design has a fixed shard map
  - that: history(shop) is fresh-queries
    unless: {index: global-async}
  - that: stale_queries(op=query) > 0
    when: {index: global-async}
  - that: stale_queries(op=scan) == 0            # scans read the records, not the index
  - that: max(query_staleness) < 3s
  - that: p99(db.index-lag) < 1s
    when: {index: global-async}

reached: [leader-elected]

report:
  store: lean
