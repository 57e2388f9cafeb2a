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

components:
  db: {kind: database, shards: 4, storage: {data: 2GB}}

designs:
  vitess: {components: {db: {product: vitess, durability-policy: semi_sync}}}
  citus: {components: {db: {product: citus, synchronous_mode: true}}}
  mongodb: {components: {db: {product: mongodb, replication: {factor: 3}}}}
  cockroachdb: {components: {db: {product: cockroachdb}}}
  redis-cluster: {components: {db: {product: redis-cluster}}}

workload:
  - {name: users, kind: counter, target: db, rate: 40/s, keys: {count: 1000}, timeout: 2s}

faults:
  - {id: fifth, at: 15s, inject: add-shard, component: db, move: {rate: 100MB/s}, optional: true}
  - {id: sixth, at: 15s, inject: add-shard, component: db, move: {rate: 100MB/s}, optional: true}
  - {id: seventh, at: 15s, inject: add-shard, component: db, move: {rate: 100MB/s}, optional: true}
  - {id: eighth, at: 15s, inject: add-shard, component: db, move: {rate: 100MB/s}, optional: true}
  - {id: primary-dies, at: 15.5s, inject: crash, shards: [db.0], roles: [primary]}

expect:
  - {that: lost_writes == 0, when: {design: [vitess, citus, mongodb, cockroachdb]}}

report:
  store: lean
