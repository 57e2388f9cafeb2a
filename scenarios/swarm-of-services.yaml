# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: swarm-of-services
title: "Sagas, event sourcing and a service mesh under random faults: does each order run once or not at all?"
description: >
  Each seed selects the fault types, their timing and their severity. The system has an orchestrated saga, a
  choreographed saga, an event store, a projection that is rebuilt during the run, and a store behind a gateway, two
  meshes and gRPC. All faults heal at 30 s. No order may be left incomplete or run twice, and no event may be
  missing. Disks may stall, fail or fill up, but they keep synced data.
tags: [swarm, saga, event-sourcing, mesh, safety]

seed: 1
duration: 130s
warmup: 2s

topology:
  regions:
    lab: {zones: [a, b], nodes: [n1, n2, s1, s2]}
    annex: {nodes: [n3, s3]}
  links:
    - within: [lab, annex]
      latency: {p50: 500us, p99: 2ms}
    - between: [lab, annex]
      latency: {p50: 2ms, p99: 5ms}

components:
  stock: {kind: kv-store, protocol: raft, runs-on: [s1, s2, s3]}
  led:
    kind: saga
    runs-on: [n1, n2, n3]
    steps:
      - {call: stock, undo: true, refuses: 10%, lock: true}
      - {call: stock, pivot: true, refuses: 10%}
      - {call: stock}
    attempt-timeout: 1s
    retry: {backoff: "exponential(100ms, max=2s)"}

  warehouse: {kind: database, isolation: serializable, runs-on: [s1, s2, s3]}
  messages: {kind: message-broker, runs-on: [s1, s2, s3], partitions: 3, replicas: 3, min-in-sync: 2, flush: always}
  passed-on:
    kind: saga
    by: choreography
    through: messages
    runs-on: [n1, n2, n3]
    steps:
      - {call: warehouse, undo: true, refuses: 10%}
      - {call: warehouse, pivot: true, refuses: 10%}
      - {call: warehouse}
    attempt-timeout: 1s
    retry: {backoff: "exponential(100ms, max=2s)"}
    outbox: {poll: 2s}

  accounts: {kind: event-store, runs-on: [s1, s2, s3], snapshot-every: 5}

  orders: {kind: event-store, runs-on: [s1, s2, s3], schema: {from: 8s}}
  list: {kind: kv-store, protocol: raft, runs-on: [s1, s2, s3]}
  view:
    kind: derived-store
    source: orders
    sink: list
    by: events
    runs-on: [n1, n2, n3]
    relay-on: n3
    tokens: true
    upgrade-at: 10s
    rebuild: {at: 15s, beside: true}

  # gateway -> (sidecars) -> pages -> (gRPC) -> basket -> (mesh rules) -> prices -> store
  carts: {kind: kv-store, protocol: raft, runs-on: [s1, s2, s3]}
  prices: {kind: service, runs-on: [s1, s2], calls: [carts], errors: 2%}
  basket: {kind: service, runs-on: [n2, n3], calls: [prices], rpc: {age: 10s, deadline: inherit}}
  pages:
    kind: service
    runs-on: [n1, n2]
    calls: [basket]
    rpc: {pick: round-robin, keep-alive: 5s, keep-alive-timeout: 2s}
  website: {kind: gateway, runs-on: [n1, n3], routes: [{to: pages}], timeout: 3s}
  outer: {kind: mesh, of: [website, pages], runs-on: [s1, s2], sidecars: processes, retries: {budget: 20%}}
  inner: {kind: mesh, of: [basket, prices], runs-on: [s3], outliers: {for: 5s, max: 50%}, certificates: {life: 20s}}

workload:
  - name: buyers
    target: led
    clients: {lab: 3}
    rate: 5/s
    lasts: 80s
    keys: {count: 10}
    mix: {read: 0%, write: 100%}
    timeout: 5s
  - name: subscribers
    target: passed-on
    clients: {lab: 3}
    rate: 3/s
    lasts: 80s
    mix: {read: 0%, write: 100%}
    timeout: 5s
  - name: tellers
    kind: commands
    target: accounts
    clients: {lab: 3}
    rate: 10/s
    lasts: 60s
    keys: {count: 3}
    timeout: 5s
    retry: {max: 2, attempt-timeout: 1500ms}
  - name: customers
    kind: visibility
    target: view
    clients: {lab: 5}
    think: 500ms
    read-after: 20ms
    lasts: 60s
    keys: {count: 5}
    timeout: 5s
  - name: visitors
    target: website
    clients: {lab: 3}
    rate: 10/s
    lasts: 80s
    keys: {count: 10}
    mix: {read: 60%, write: 40%}
    timeout: 5s

faults:
  - {id: bad-rule, at: 12s, for: 2s, inject: wrong-rule, component: outer, to: pages, refuse: 50%}

swarm:
  at: 3s
  without: [lost-write, lying-fsync, fsync-error-then-clean, bit-rot, misdirected-write]

liveness: {heal-at: 30s, must-progress-within: 50s}

expect:
  - that: lost_writes == 0
  - that: history(buyers) is saga-atomic
  - that: history(subscribers) is saga-atomic
  - that: history(tellers) is strict-serializable
  - that: history(customers) is read-your-writes
  - that: history(customers) is monotonic-reads
  - that: divergent_keys == 0
  - that: history(visitors) is linearizable

report:
  store: lean
