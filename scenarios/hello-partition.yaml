# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: hello-partition
title: "Raft and multi-leader replication in a network partition: which stays available, and which loses writes?"
description: >
  Five replicas run in two regions, which are partitioned from each other for 10 s. Raft stays linearizable and
  loses no writes, but it cannot serve clients in the smaller region. Multi-leader replication stays available in
  both regions, but it discards acknowledged writes when it resolves conflicts after the partition. The last two
  expectations fail for multi-leader on purpose, to show how simlab reports a failure.
tags: [consistency, partition, first-steps]

seed: 7
duration: 30s
warmup: 2s

params:
  protocol: raft

matrix:
  protocol: [raft, multi-leader]

topology:
  regions:
    big: {nodes: [n1, n2, n3]}
    small: {nodes: [n4, n5]}
  links:
    - between: [big, small]
      latency: {p50: 5ms, p99: 12ms}
    - within: [big, small]
      latency: {p50: 500us, p99: 2ms}

components:
  store:
    kind: kv-store      # to limit its throughput, add cpu: {read: 140us, write: 260us, threads: 8}
    protocol: ${protocol}

workload:
  - name: people
    clients: {big: 3, small: 3}
    target: store
    rate: 100/s
    keys: 20
    mix: {read: 60%, write: 40%}
    timeout: 1s

faults:
  - id: cut
    at: 10s
    for: 10s
    inject: partition
    groups: [[big], [small]]

check: linearizable

expect:
  - that: availability(region=big) >= 75%
    during: cut
  - that: availability(region=small) < 15%      # no majority; only requests of the last second can succeed
    during: cut
    when: {protocol: raft}
  - that: availability(region=small) >= 99%     # every replica keeps accepting writes
    during: cut
    when: {protocol: multi-leader}
  - that: converged within 5s
    after: cut
  - history(people) is linearizable             # this and the next one fail for multi-leader
  - lost_writes == 0

report:
  store: lean
