# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: active-active-conflicts
title: "Last-writer-wins, quorum and Raft across two clouds: which writes survive a partition?"
description: >
  Clients in two clouds write to the same 20 keys, and node clocks are up to half a second apart. The four designs
  are multi-leader replication with wall-clock timestamps, the same with hybrid logical clocks, quorum replication
  and Raft. At 20 s one cloud is partitioned from the other nodes for 10 s. Multi-leader replication stays available
  but loses acknowledged writes. Raft loses none but is unavailable on the minority side.
tags: [active-active, multi-cloud, conflicts]

seed: 21
duration: 60s
warmup: 5s

params: {design: wall-clock, protocol: multi-leader, clock: wall-clock}

matrix:
  design: [wall-clock, hybrid-clock, quorum, raft]
  include:
    - {design: wall-clock, protocol: multi-leader, clock: wall-clock}
    - {design: hybrid-clock, protocol: multi-leader, clock: hybrid}
    - {design: quorum, protocol: quorum, clock: hybrid}
    - {design: raft, protocol: raft, clock: hybrid}

topology:
  regions:
    aws-eu: {cloud: aws, nodes: [a1, a2]}
    gcp-eu: {cloud: gcp, nodes: [g1, g2]}
    tie-break: {cloud: azure, nodes: [z1]}
  links:
    - within: [aws, gcp, azure]
      latency: {p50: 500us, p99: 2ms}
    - between: [aws, gcp]
      latency: {p50: 5ms, p99: 15ms}
    - between: [aws, azure]
      latency: {p50: 5ms, p99: 15ms}
    - between: [gcp, azure]
      latency: {p50: 5ms, p99: 15ms}
  clock: {offset: 250ms}

components:
  carts:
    kind: kv-store
    protocol: ${protocol}
    multi-leader: {stamp: "${clock}"}
    quorum: {copies: 5, read-quorum: 3, write-quorum: 3}

workload:
  - name: shoppers
    clients: {aws-eu: 6, gcp-eu: 6}
    target: carts
    rate: 120/s
    keys: {count: 20, pick: zipf(0.99)}
    mix: {read: 50%, write: 50%}
    timeout: 2s
    retry: {max: 2, attempt-timeout: 500ms}

faults:
  - id: clouds-apart
    at: 20s
    for: 10s
    inject: partition
    groups: [[aws-eu, tie-break], [gcp-eu]]

check:
  - history: shoppers
    models: [linearizable]
    severity: warn

expect:
  - that: availability >= 99.9%              # writes do not wait for the other cloud
    during: clouds-apart
    when: {protocol: multi-leader}
  - that: lost_writes > 100                  # conflict resolution discards acknowledged writes
    when: {protocol: multi-leader}
  - that: history(shoppers) is linearizable
    when: {design: raft}
  - that: lost_writes == 0
    when: {design: raft}
  - that: availability{region=gcp-eu} < 25%  # no majority; only requests of the last 2 s can succeed
    during: clouds-apart
    when: {design: raft}
  - that: converged within 10s
    after: clouds-apart

report:
  compare: {by: design}
  store: lean
