# yaml-language-server: $schema=../../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: database-move-without-waiting
title: "Planted bug: resharding does not wait for open transactions"
description: >
  The last export does not wait for the transactions that hold moving keys. They commit on the former owner, so their
  appends disappear and the serializability check must fail.
tags: [negative, planted, sharding]

duration: 10s

topology:
  regions:
    lab: {nodes: [n1, n2, n3]}
    office: {}
  links:
    - {within: [lab], latency: {p50: 5ms, p99: 20ms}}
    - {between: [lab, office], latency: 20ms}

components:
  db:
    kind: database
    shards: 2
    isolation: serializable
    planted: move-without-waiting

workload:
  - name: clerks
    clients: {office: 6}
    target: db
    kind: list-append
    rate: 100/s
    keys: {count: 100, pick: uniform}

faults:
  - {id: grow, at: 3s, inject: add-shard, component: db}
  - {id: shrink, at: 4s, inject: remove-shard, component: db, shard: 0}

expect:
  - that: history(clerks) is serializable

report:
  store: lean
