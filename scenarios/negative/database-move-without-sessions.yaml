# yaml-language-server: $schema=../../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: database-move-without-sessions
title: "Planted bug: resharding leaves the client sessions behind"
description: >
  Replies are lost while keys move, so clients repeat their increments. The new owner does not recognize a retry and
  applies it again, so the counter check must fail.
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
    planted: move-without-sessions

workload:
  - name: clerks
    clients: {office: 6}
    target: db
    kind: counter
    rate: 100/s
    keys: {count: 20, pick: uniform}
    timeout: 5s
    transport: datagrams
    retry: {max: 4, attempt-timeout: 1s}

faults:
  - {id: grow, at: 3s, inject: add-shard, component: db}
  - {id: shrink, at: 4s, inject: remove-shard, component: db, shard: 0}
  - {id: lossy, at: 2500ms, for: 2s, inject: packet-loss, loss: 30%, link: [lab, office]}

expect:
  - that: history(clerks) is counter

report:
  store: lean
