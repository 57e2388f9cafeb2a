# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: active-active-conflicts
title: Two clouds both take writes to the same keys. Whose write survives the cut between them?
description: >
  Last writer wins by the wall clock, with clocks half a second apart; last writer
  wins by hybrid clocks; a quorum over both clouds; consensus over both clouds.
  All meet the same load on the same few keys, and the same ten seconds without a
  link between the clouds.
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

expect:
  - that: availability >= 99.9%              # nobody waits for the other cloud
    during: clouds-apart
    when: {protocol: multi-leader}
  - that: lost_writes > 100                  # and that is the price: acknowledged, then overruled
    when: {protocol: multi-leader}
  - that: history(shoppers) is linearizable
    when: {design: raft}
  - that: lost_writes == 0
    when: {design: raft}
  - that: availability{region=gcp-eu} < 25%  # no majority; requests of the last 2 s outlast the cut
    during: clouds-apart
    when: {design: raft}
  - that: converged within 10s
    after: clouds-apart

report:
  compare: {by: design}
