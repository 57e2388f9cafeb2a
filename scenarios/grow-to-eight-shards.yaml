# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: grow-to-eight-shards
title: "Grow from four shards to eight while a primary dies: does the move finish, and what do clients notice?"
description: >
  Each product holds 2 GB and adds four shards, one after another, at 100 MB/s. The primary of the first shard dies
  during the first move and stays down. The databases wait for the failover and finish without losing a write. Redis
  Cluster's resharding tool exits on the error, and leaves the rest to an operator.
tags: [sharding, resharding, failover]

duration: 150s

designs:
  vitess:
    components: {db: {product: vitess, shards: 4, durability-policy: semi_sync}}
  citus:
    components: {db: {product: citus, shards: 4, synchronous_mode: true}}
  mongodb:
    components: {db: {product: mongodb, kind: database, shards: 4, replication: {factor: 3}}}
  cockroachdb:
    components: {db: {product: cockroachdb, kind: database, shards: 4}}
  redis-cluster:
    components: {db: {product: redis-cluster, shards: 4}}

workload:
  - {name: users, target: db, rate: 20/s, keys: {count: 100000, preload: true}, value: 20KB, timeout: 2s}

faults:
  - {id: fifth, at: 15s, inject: add-shard, component: db, move: {rate: 100MB/s}}
  - {id: sixth, at: 15s, inject: add-shard, component: db, move: {rate: 100MB/s}}
  - {id: seventh, at: 15s, inject: add-shard, component: db, move: {rate: 100MB/s}}
  - {id: eighth, at: 15s, inject: add-shard, component: db, move: {rate: 100MB/s}}
  - {id: primary-dies, at: 15.5s, inject: crash, shards: [db.0], roles: [primary]}

# A move that does not finish makes the verdict unknown, unless an expectation says that it will not.
expect:
  - {that: lost_writes == 0, when: {design: vitess}}
  - {that: lost_writes == 0, when: {design: citus}}
  - {that: lost_writes == 0, when: {design: mongodb}}
  - {that: lost_writes == 0, when: {design: cockroachdb}}
  - {that: never resharding-done, when: {design: redis-cluster}}
  # Moving only the necessary keys copies 2 GB x (1/5 + 1/6 + 1/7 + 1/8) = 1.27 GB. Vitess copies all 2 GB each time.
  - {that: db.bytes-moved < 1.4GB, when: {design: cockroachdb}}
  - {that: db.bytes-moved > 7.2GB, when: {design: vitess}}

report:
  store: lean
