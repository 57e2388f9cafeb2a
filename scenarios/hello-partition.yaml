# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: hello-partition
title: The link between two rooms is cut. Who still tells the truth?
description: >
  Five replicas in two rooms; for ten seconds the rooms cannot hear each other.
  One design keeps every promise and refuses service in the smaller room. The
  other goes on in both rooms, and writes that it acknowledged are gone when
  the link is back. The last two expectations fail for it, on purpose.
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
    kind: kv-store
    protocol: ${protocol}

workload:
  - name: people
    clients: {big: 3, small: 3}
    target: store
    rate: 100/s
    keys: {count: 20, pick: uniform}
    mix: {read: 60%, write: 40%}
    timeout: 1s

faults:
  - id: cut
    at: 10s
    for: 10s
    inject: partition
    groups: [[big], [small]]

check:
  - history: people
    models: [linearizable]

expect:
  - that: availability(region=big) >= 75%
    during: cut
  - that: availability(region=small) < 15%      # no majority; requests of the last second outlast the cut
    during: cut
    when: {protocol: raft}
  - that: availability(region=small) >= 99%     # this one goes on
    during: cut
    when: {protocol: multi-leader}
  - that: converged within 5s
    after: cut
  - that: history(people) is linearizable       # and here is the price
  - that: lost_writes == 0
