# yaml-language-server: $schema=../../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: database-forget-ownership
title: "Planted bug: a restarted server forgets that slots have moved to another shard"
description: >
  A shard is added, and later a server restarts with the initial shard map. The shards trust its routing
  and serve slots that they have given away, so the linearizability
  check must fail. In valkey-io/valkey#2724, a source shard's new primary likewise claims a slot that has been
  migrated.
tags: [negative, planted, sharding]

seed: 2
duration: 30s

topology:
  regions:
    lab: {nodes: [n1, n2, n3]}

components:
  db:
    kind: database
    shards: 3
    partition: {slots: 64}
    planted: forget-ownership

workload:
  - name: clerks
    clients: {lab: 6}
    target: db
    rate: 40/s
    keys: {count: 20, pick: uniform}
    mix: {read: 50%, write: 50%}
    timeout: 1s

faults:
  - id: grow
    at: 3s
    inject: add-shard
    component: db
  - id: restart
    at: 8s
    for: 2s
    inject: crash
    nodes: [n2]
  - id: failover
    at: 15s
    for: 5s
    inject: crash
    nodes: [n3]

expect:
  - that: history(clerks) is linearizable

report:
  store: lean
