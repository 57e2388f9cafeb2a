# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: two-leaders
title: "Kubernetes leader election with clock drift: does fencing stop a deposed operator from deleting a volume?"
description: >
  Two operator replicas share a lease. At 58 s the leader is partitioned while it waits for the backup of a database
  that is being deleted. With an accurate clock, it steps down before the other replica takes over. With a clock
  that is 90% slow, both act as leader. The new leader deletes the database and creates another with the same name,
  and then the old leader's delayed request deletes one of the new volumes. That can happen with an accurate clock
  too, because TCP resends a request that was sent before the step-down. With fencing, each round of writes
  starts with a conditional update of the object, so the old leader is rejected. Source: Kubernetes client-go,
  "leaderelection", which does not guarantee a single active leader.
tags: [cluster, kubernetes, operator, clocks, leases]

seed: 4
duration: 5m

params: {drift: -100, fencing: "false"}

matrix:
  drift: [-100, -900000]      # parts per million
  fencing: [false, true]

topology:
  regions:
    eu: {nodes: 5}
    users: {}

components:
  shop:
    kind: cluster
    runs-on: [eu-1, eu-2, eu-3]
    deployments:
      db: {replicas: 0}
  databases:
    kind: operator
    runs: shop.db
    runs-on: [eu-4, eu-5]
    replicas: 2
    backup: 10s
    fencing: ${fencing}
    objects:
      - {name: orders, until: 50s}
      - {name: orders, from: 90s}

workload: []

faults:
  - id: wrong-clock
    at: 58s
    for: 90s
    inject: clock-drift
    ppm: ${drift}
    roles: [operator]
  - id: cut-off
    at: 58s
    for: 42s
    inject: partition
    roles: [operator]

reached: [operator-elected]

expect:
  - that: max(databases.acting) == 1
    when: {drift: -100}
  - that: max(databases.acting) == 2
    when: {drift: -900000}
  - that: databases.volumes-lost == 1
    when: {drift: -900000, fencing: "false"}
  - that: databases.volumes-lost == 0
    when: {fencing: "true"}
  - that: max(databases.astray) == 0
    during: 280s..300s

report:
  compare: {by: fencing}
  store: lean
