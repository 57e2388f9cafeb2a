# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: three-tiers
title: "Web, application and database: how many servers does each tier need to lose a zone?"
description: >
  An application server serves 10 requests a second, and the load is 32, so four must remain after the loss of a zone.
  This run has nine of them, and loses the zone of the database's primary. To find the fewest servers for each tier,
  run 'simlab vary three-tiers --survive zone'. The service times and prices are assumed.
tags: [multi-cloud, failover]

seed: 1
duration: 80s
warmup: 3s

topology:
  regions: {eu: {zones: [a, b, c]}}
  cost: {node-hour: $0.20/h}

components:
  web:
    kind: service
    servers: 3
    workers: 100
    calls: [app]
    call-timeout: 2s
    balance: {check: {every: 2s, unhealthy-after: 2}}
  app:
    kind: service
    servers: 9
    workers: 1
    service-time: 100ms
    queue: {limit: 10}
    calls: [db]
  db: {product: patroni, synchronous_mode: true, servers: 3}

workload:
  - {name: users, target: web, clients: {eu: 6}, rate: 32/s, keys: {count: 100000}, timeout: 3s}

faults:
  - {id: outage, at: 15s, inject: zone-outage, zone: a, clients: spared}

expect:
  - that: lost_writes == 0
  - that: rto < 60s
  - {that: availability > 98%, during: steady}

report:
  store: lean
