# yaml-language-server: $schema=../../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: raft-overlaps-membership-changes
title: "Planted bug: a Raft leader starts a membership change before the last one is committed"
description: >
  A member is replaced just after a partition has cut the leader and the new node off from the other members. The
  leader adds one voter and removes another without committing either change, so each side has a majority in its
  configuration. The linearizability check must fail. Based on valkey-io/valkey issue 3926.
tags: [negative, planted, raft, membership]

seed: 1
duration: 20s

topology:
  regions:
    lab: {nodes: [n1, n2, n3, n4]}

components:
  store:
    kind: kv-store
    protocol: raft
    runs-on: [n1, n2, n3]
    raft: {planted: overlap-membership-changes}

workload:
  - name: writers
    clients: {lab: 6}
    target: store
    rate: 100/s
    keys: {count: 10, pick: uniform}
    mix: {read: 50%, write: 50%}
    timeout: 1s

faults:
  - {id: cut, at: 5s, for: 4s, inject: partition, groups: [[n1, n4], [n2, n3]]}
  # A correct leader cannot complete this change during the partition.
  - {id: replace, optional: true, at: 5s, for: 4s, inject: membership-change, component: store, leaves: n2, joins: n4}

expect:
  - that: history(writers) is linearizable

report:
  store: lean
