# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: coordinator-crash
title: "Two-phase commit, Percolator and Paxos Commit: how long does a coordinator crash block transactions?"
description: >
  Transactions span two regions, and the only node in one region crashes for 10 s. If two-phase commit logs its
  decisions on the coordinator's disk, prepared transactions are blocked until the coordinator restarts. With a Raft
  decision log, the shards look up the outcome themselves. In Percolator, the next transaction that finds an
  abandoned lock resolves it. In Paxos Commit, the surviving nodes derive the outcome from the shards' votes. See
  database.in-doubt in metrics.csv for how long shards were blocked.
tags: [transactions, two-phase-commit, percolator, crash]

seed: 7
duration: 40s
warmup: 3s

params:
  commit: two-phase
  decision-log: raft

matrix:
  include:
    - {commit: two-phase, decision-log: disk}
    - {commit: two-phase, decision-log: raft}
    - {commit: percolator, decision-log: raft}
    - {commit: paxos-commit, decision-log: raft}

topology:
  regions:
    us: {nodes: [n1]}
    eu: {nodes: [n2, n3, n4]}
  links:
    - between: [us, eu]
      latency: {p50: 60ms, p99: 80ms}

components:
  db:
    kind: database
    shards: 4
    replication: {factor: 4}
    isolation: snapshot-isolation
    disk: {fsync: 10ms}
    commit: ${commit}
    decision-log: ${decision-log}

workload:
  - name: ledgers
    kind: list-append
    clients: {us: 6, eu: 6}
    target: db
    rate: 200/s
    keys: {count: 100, pick: uniform}
    min-txn-length: 2
    mix: {read: 30%, write: 70%}
    timeout: 3s

faults:
  - id: crash
    at: 10s
    for: 10s
    inject: crash
    nodes: [n1]

expect:
  - that: history(ledgers) is snapshot-isolation
  - that: lost_writes == 0
  - that: availability(region=eu) < 99.5%  # transactions time out on locks until the coordinator is back
    during: 14s..20s
    when: {decision-log: disk}
  - that: availability(region=eu) >= 99.5% # the blocked transactions were resolved within seconds
    during: 14s..20s
    when: {decision-log: raft}

reached: [transaction-in-doubt]

report:
  compare: {by: decision-log}
  store: lean
