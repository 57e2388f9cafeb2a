# yaml-language-server: $schema=../../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: database-move-without-fence
title: "Planted bug: resharding does not fence the source shard"
description: >
  The source keeps accepting writes between its last export and the arrival of the new map. Only the former owner has
  those writes, so they must count as lost.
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
    planted: move-without-fence

workload:
  - name: clerks
    clients: {office: 6}
    target: db
    rate: 300/s
    keys: {count: 200, pick: uniform}
    mix: {read: 10%, write: 90%}

faults:
  - {id: grow, at: 3s, inject: add-shard, component: db}
  - {id: shrink, at: 4s, inject: remove-shard, component: db, shard: 0}

expect:
  - that: lost_writes == 0

report:
  store: lean
