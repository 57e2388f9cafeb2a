# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: stale-operator
title: "Kubernetes operator with cached or consistent reads: can a stale API server make it delete live volumes?"
description: >
  A database is deleted at 70 s, and a new one with the same name is created at 110 s. At 190 s the operator's node
  restarts, and the operator connects to an API server that is 100 s behind. That server still shows the old
  database as being deleted, so the operator deletes the new database's volumes. An operator that reads from the
  backing store before it acts (reads: server) deletes nothing. Source: Sun et al., OSDI 2022, "stale states".
tags: [cluster, kubernetes, operator, consistency]

seed: 3
duration: 7m

params: {reads: cache}

matrix:
  reads: [cache, server]

topology:
  regions:
    eu: {nodes: 3}
    users: {}

components:
  shop:
    kind: cluster
    runs-on: [eu-1, eu-2]
    control-plane: 3
    deployments:
      db: {replicas: 0}
  databases:
    kind: operator
    runs: shop.db
    runs-on: [eu-3]
    reads: ${reads}
    objects:
      - {name: orders, until: 70s}
      - {name: orders, from: 110s}

workload: []

faults:
  - id: stale-server
    at: 80s
    for: 125s
    inject: api-lag
    component: shop
    server: 3
    by: 100s
  - id: restart
    at: 190s
    for: 5s
    inject: crash
    nodes: [eu-3]

expect:
  - that: databases.volumes-lost >= 1
    when: {reads: cache}
  - that: databases.volumes-lost == 0
    when: {reads: server}
  - that: max(databases.astray) == 0          # both designs look healthy at the end
    during: 360s..420s

report:
  compare: {by: reads}
  store: lean
