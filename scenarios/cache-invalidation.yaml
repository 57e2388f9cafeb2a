# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: cache-invalidation
title: "Near-cache invalidation by TTL, lossy messages, reliable messages or version checks: how stale are reads?"
description: >
  Three application nodes each have a near cache in front of a shared cache and a linearizable store. A write makes
  the other near caches stale. They wait for the TTL (none), get one invalidation that may be lost (lossy), get
  invalidations until they acknowledge them (reliable), or revalidate entries older than 200 ms against the store
  (version). One node is partitioned from the other two for 10 s, and later a link drops 20% of its packets. Compare
  the maximum staleness and the load on the store.
tags: [cache, near-cache, invalidation, partition]

seed: 1
duration: 60s
warmup: 2s

params:
  by: none

matrix:
  by: [none, lossy, reliable, version]

topology:
  regions:
    apps: {nodes: [n1, n2, n3]}
    data: {nodes: [s1, s2, s3]}
  links:
    - within: [apps, data]
      latency: {p50: 300us, p99: 1ms}
    - between: [apps, data]
      latency: {p50: 500us, p99: 2ms}

components:
  store: {kind: kv-store, consistency: linearizable, runs-on: [data]}
  cache:
    kind: cache
    of: store
    runs-on: [apps]
    pattern: cache-aside
    entries: 1000
    ttl: 60s
    replicas: 2
    service-time: 50us
    near: {entries: 40, evict: lru, ttl: 25s}
    invalidate: {by: "${by}", valid-for: 200ms}

workload:
  - name: readers
    clients: {apps: 9}
    target: cache
    rate: 600/s
    keys: {count: 60, pick: "zipf(0.9)"}
    mix: {read: 97%, write: 3%}
    timeout: 3s

faults:
  - {id: cut, at: 15s, for: 10s, inject: partition, groups: [[n3], [n1, n2]]}
  - {id: loss, at: 35s, for: 10s, inject: packet-loss, link: [n1, n2], loss: 20%}

check:
  - history: readers
    models: [linearizable]
    severity: warn

expect:
  - that: max(staleness) > 10s             # entries stay stale until their TTL expires
    when: {by: none}
  - that: max(staleness) > 5s              # after a lost invalidation, the entry stays stale until its TTL expires
    during: 26s..60s
    when: {by: lossy}
  - that: cache.invalidations-received / cache.invalidations < 99%
    when: {by: lossy}
  - that: max(staleness) < 1s              # delivered once the link resumes; see also stale-set-race.yaml
    during: 30s..35s                       # between the two faults
    when: {by: reliable}
  - that: cache.invalidations-repeated > 0
    when: {by: reliable}
  - that: max(staleness) < 300ms           # always bounded, at the cost of more store reads
    when: {by: version}
  - that: cache.loads / cache.near-gets > 20%
    when: {by: version}
  - that: cache.loads / cache.near-gets < 15%
    unless: {by: version}
  - that: cache.near-hits / cache.near-gets > 50%
  - that: availability >= 99.9%

report:
  compare: {by: by}
  store: lean
