# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: cache-stampede
title: "Cache stampede on a hot key: do single-flight, early refresh or stale-while-revalidate protect the database?"
description: >
  A cache sits in front of a database with eight shards, and one key gets a third of the traffic. At 38 s that key
  is expired while the link to the database is slow, so every reader misses and queries the same shard. Compare that
  shard's queue length and the p99 latency with no defence and with each of the three defences. At 50 s a ninth
  shard is added under load.
tags: [cache, sharding, hot-key, overload]

seed: 1001
duration: 60s
warmup: 10s

params:
  defence: none

matrix:
  defence: [none, single-flight, early-refresh, stale-while-revalidate]

topology:
  regions:
    apps: {nodes: [a1, a2, a3]}
    data: {nodes: [d1, d2, d3, d4]}
  links:
    - within: [apps, data]
      latency: {p50: 300us, p99: 1500us}
    - between: [apps, data]
      latency: {p50: 500us, p99: 2ms}

components:
  products-db:
    kind: database
    runs-on: [data]
    shards: 8
    partition: {by: hash, virtual-nodes: 64}
    replication: {factor: 3, consistency: linearizable}
    capacity: 250/s                       # per shard
    queue: {limit: 200, when-full: reject}
  cache:
    kind: cache
    of: products-db
    runs-on: [apps]
    pattern: cache-aside
    defence: ${defence}
    entries: 2000
    evict: lru
    ttl: 10s
    ttl-jitter: 20%
    negative-ttl: 10s

workload:
  - name: browsing
    clients: {apps: 30}
    target: cache
    rate: 2000/s
    keys: {count: 1000, pick: "hot(1, 33%)"}
    mix: {read: 99.8%, write: 0.2%}
    timeout: 2s

faults:
  - {id: expire, at: 38s, inject: cache-expire, component: cache, keys: [hot]}
  - {id: slow, at: 35s, for: 10s, inject: latency, link: [apps, data], add: 80ms}
  - {id: grow, at: 50s, inject: add-shard, component: products-db, move: {rate: 20MiB/s}}

check:
  - history: browsing
    models: [monotonic-reads]
    severity: warn

expect:
  - that: max(products-db.queue, shard=hottest) >= 45      # every miss goes to the same shard
    when: {defence: none}
  - that: max(products-db.queue, shard=hottest) <= 40      # concurrent misses share one load
    when: {defence: single-flight}
  - that: availability >= 99.9%
    when: {defence: single-flight}
  - that: cache.stale-serves > 0                           # the stale value is served during the refresh
    when: {defence: stale-while-revalidate}
  - that: cache.hits / cache.gets > 70%
  - that: keys_moved(grow) <= 20%                          # about a ninth of some 150 keys
  - that: products-db.misrouted == 0

report:
  compare: {by: defence}
  store: lean
