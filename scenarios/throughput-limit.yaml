# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: throughput-limit
title: "Linearizable and eventual consistency under rising load: which saturates first, and where?"
description: >
  Three replicas have one core each. A read costs 4 ms of CPU, and a write 8 ms. The linearizable store serves every
  request on its leader, which saturates at 1 / (90% x 4 ms + 10% x 8 ms) = 227 requests/s at most. Beyond that, its
  queue grows until every reply comes after the timeout. The eventual store spreads the reads over all three replicas,
  and carries the peak of 350 requests/s.
tags: [throughput, capacity, consistency, overload]

duration: 60s
warmup: 2s

params: {level: linearizable}
matrix:
  level: [linearizable, eventual]

topology:
  regions:
    dc: {nodes: [n1, n2, n3], cores: 1}

components:
  db:
    kind: kv-store
    consistency: ${level}
    cpu: {read: 4ms, write: 8ms}

workload:
  - name: users
    target: db
    clients: {dc: 12}
    rate: 100/s
    stages:
      - {for: 10s, to: 100/s}
      - {for: 20s, to: 350/s}
      - {for: 5s, to: 350/s}
      - {for: 5s, to: 100/s}
    keys: {count: 1000}
    mix: {read: 90%, write: 10%}
    timeout: 1s

expect:
  - that: availability >= 99%
    during: 2s..10s
  - that: availability < 5%                  # 600 requests are queued at 30 s, which take 2.6 s
    during: 30s..35s
    when: {level: linearizable}
  - that: availability >= 99%
    during: 30s..35s
    when: {level: eventual}

report:
  store: lean
  table:
    served at the peak: availability during 30s..35s
    throughput at the peak: throughput during 30s..35s
    p50 at 100/s: p50(latency) during 2s..10s
    p50 at 200/s: p50(latency) during 17s..19s
