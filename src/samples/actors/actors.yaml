# A starting point for your own protocol. This file describes the system, and actors.js a replica.
# 'simlab explain actor-classes' lists what a replica can use. To look for bugs, run 'simlab sweep --swarm'.
scenario: v1
name: actors
title: Is my register linearizable, and what does it cost beside Raft?
duration: 12s
warmup: 2s

topology:
  regions: {lab: {zones: [a, b, c], nodes: [n1, n2, n3]}}
  links: [{within: [lab], latency: {p50: 500us, p99: 2ms}}]

components:
  store: {kind: actors, run: Register, call-timeout: 250ms}

workload:
  - {name: load, target: store, clients: 6, rate: 40/s, keys: {count: 2}, starts: 1s}

faults:
  - {id: crash, at: 5s, for: 3s, inject: crash, nodes: [n1]}

designs:
  mine: {}
  raft: {components: {store: {kind: kv-store, protocol: raft}}}

expect:
  - that: history(load) is linearizable

script: actors.js
