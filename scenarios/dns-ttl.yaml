# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: dns-ttl
title: "DNS failover with a 5 s or 60 s TTL, or anycast: how long do clients keep calling a failed region?"
description: >
  A service runs in two regions, and DNS sends all clients to the first. At 60 s that region fails. The DNS servers
  detect this after three failed health checks, 5 s apart, but each client moves only when its cached record
  expires. In one design, 20% of clients ignore the TTL and never move. With anycast, all clients move as soon as
  the routes converge. Compare the recovery time (RTO).
tags: [routing, dns, disaster-recovery]

seed: 11
duration: 4m
warmup: 20s

params: {path: ttl-5s, mode: dns, ttl: 5s, stubborn: 0%}

matrix:
  path: [ttl-5s, ttl-60s, ttl-60s-stubborn, anycast]
  include:
    - {path: ttl-60s, ttl: 60s}
    - {path: ttl-60s-stubborn, ttl: 60s, stubborn: 20%}
    - {path: anycast, mode: anycast}

topology:
  regions:
    eu-west: {cloud: aws, nodes: [west-1, west-2]}
    eu-north: {cloud: aws, nodes: [north-1, north-2]}
    internet: {}
  links:
    - within: [eu-west, eu-north, internet]
      latency: {p50: 15ms, p99: 60ms}

components:
  api:
    kind: service
    workers: 50
    service-time: {p50: 5ms, p99: 20ms}
  edge:
    kind: traffic-router
    target: api
    order: [eu-west, eu-north]
    mode: ${mode}
    dns-ttl: ${ttl}
    ignore-ttl: ${stubborn}
    health: {every: 5s, timeout: 2s, unhealthy-after: 3}

workload:
  - name: buyers
    clients: {internet: 60}
    target: edge
    rate: 60/s
    keys: {count: 10}
    mix: {read: 100%}
    timeout: 2s

faults:
  - id: blackout
    at: 60s
    inject: region-outage                    # no 'for', so the outage is permanent
    region: eu-west

reached: [endpoint-unhealthy, traffic-moved]

expect:
  - that: edge.moves == 1
  - that: rto <= 30s                         # about 15 s to detect, plus the 5 s TTL
    when: {path: ttl-5s}
  - that: rto >= 50s                         # the same detection time, plus the 60 s TTL
    when: {path: ttl-60s}
  - that: rto <= 90s
    when: {path: ttl-60s}
  - that: max(edge.client-moved) <= 70s      # every client moves with its first request after one TTL
    when: {path: ttl-60s}
  - that: availability < 97%                 # clients that ignore the TTL never recover
    when: {path: ttl-60s-stubborn}
    during: 180s..240s
  - that: availability == 100%
    unless: {path: ttl-60s-stubborn}
    during: 180s..240s
  - that: max(edge.client-moved) <= 6s       # routes converge for all clients at once
    when: {path: anycast}
  - that: rto <= 25s
    when: {path: anycast}

report:
  store: lean
