# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: consistency-under-partition
title: "What does a partition cost four protocols?"
description: >
  A key-value store has three replicas in Europe and two in the US. The link between the regions is down for 20 s.
  Each of the four protocols keeps five copies, and gets the same workload and the same partition. The quorum store
  reads and writes three copies. Primary-backup replicates asynchronously from the US. Raft has election timeouts of
  0.5 to 1 s. Only Raft guarantees linearizability. The expectations are ranges that were derived on paper.
tags: [consistency, replication, partition]

seed: 42                      # determines every random choice
duration: 60s                 # simulated time
warmup: 5s                    # excluded from all metrics

params:
  protocol: raft
  cut: 20s                    # override with: simlab run ... --set cut=5s

matrix:                       # one run for each combination of protocol and seed
  protocol: [raft, quorum, primary-backup, multi-leader]
  seed: [42, 43, 44]

topology:
  regions:
    us: {nodes: [n1, n2]}
    eu: {nodes: [n3, n4, n5]}
  links:
    - between: [eu, us]
      latency: {p50: 40ms, p99: 90ms}     # a log-normal distribution with these percentiles
      loss: 0.1%
    - within: [eu, us]
      latency: {p50: 500us, p99: 2ms}

components:
  store:
    kind: kv-store
    runs-on: [us, eu]                     # the initial primary is n1, on the minority side
    protocol: ${protocol}
    disk: {fsync: {p50: 1ms, p99: 8ms}}
    raft:                                 # timeouts for a transatlantic link
      election-timeout-min: 500ms
      election-timeout-max: 1s
      heartbeat-interval: 100ms
    quorum: {copies: 5, read-quorum: 3, write-quorum: 3}

workload:
  - name: shoppers
    clients: {eu: 6, us: 4}
    target: store
    rate: 200/s                           # open loop: arrivals do not wait for responses
    keys: {count: 50, pick: zipf(1.1)}
    mix: {read: 70%, write: 30%}
    timeout: 1s
    retry: none

faults:
  - id: cut
    at: 20s
    for: ${cut}
    inject: partition
    groups: [[eu], [us]]

check:
  - history: shoppers
    models: [linearizable]
    severity: warn
    budget: 30s

expect:
  - {that: history(shoppers) is linearizable, when: {protocol: raft}}
  - {that: converged within 5s, after: cut}

  # Majorities intersect, so nothing is lost. The US has no majority.
  - {that: lost_writes == 0, when: {protocol: raft}}
  - {that: destroyed_writes == 0, when: {protocol: quorum}}
  - {that: concurrent_overwrites == 0, when: {protocol: quorum}}
  - {that: served(region=us) == 0%, during: cut, when: {protocol: raft}}
  - {that: served(region=us) == 0%, during: cut, when: {protocol: quorum}}

  # The US keeps its own primary or leaders.
  - {that: served(region=us) >= 99%, during: cut, when: {protocol: primary-backup}}
  - {that: served(region=us) >= 99%, during: cut, when: {protocol: multi-leader}}
  - {that: history(shoppers) is not linearizable, when: {protocol: primary-backup, cut: 20s}}
  - {that: history(shoppers) is not linearizable, when: {protocol: multi-leader, cut: 20s}}

  # Europe needs no leader, or waits up to 2 s for an election and 1 s for its clients' timeout: 3 s of 20 s.
  - {that: served(region=eu) >= 99%, during: cut, when: {protocol: quorum}}
  - {that: served(region=eu) >= 99%, during: cut, when: {protocol: multi-leader}}
  - {that: served(region=eu) >= 85%, during: cut, when: {cut: 20s}}

  # The old primary's writes are rolled back: 24/s for 20 s is 480, and four standard deviations are 88.
  - {that: destroyed_writes > 390, when: {protocol: primary-backup, cut: 20s}}
  - {that: destroyed_writes < 570, when: {protocol: primary-backup, cut: 20s}}
  - {that: concurrent_overwrites == 0, when: {protocol: primary-backup}}

  # For each key, one side loses its writes of the cut: 40% to 60% of 1,200. In the other 40 s, a US write (24/s)
  # and a European one (36/s) conflict if they have the same key (10%) and are within 43 ms: up to 300 more.
  - {that: concurrent_overwrites > 480, when: {protocol: multi-leader, cut: 20s}}
  - {that: concurrent_overwrites < 1020, when: {protocol: multi-leader, cut: 20s}}
  - {that: destroyed_writes == 0, when: {protocol: multi-leader}}

  # A transatlantic round trip takes 80 ms at the median and 150 ms at p99. Raft takes two if its leader is in the US.
  - {that: p99(latency) > 80ms, during: steady, when: {protocol: raft}}
  - {that: p99(latency) > 80ms, during: steady, when: {protocol: quorum}}
  - {that: p99(latency) > 80ms, during: steady, when: {protocol: primary-backup}}
  - {that: p99(latency) < 300ms, during: steady, when: {protocol: raft}}
  - {that: p99(latency) < 160ms, during: steady, when: {protocol: quorum}}
  - {that: p99(latency) < 160ms, during: steady, when: {protocol: primary-backup}}
  - {that: p99(latency) < 12ms, during: steady, when: {protocol: multi-leader}}   # two local hops and a sync at p99

report:
  compare: {by: protocol}
  store: lean
  table:
    US served in the cut: served(region=us) during cut
    EU served in the cut: served(region=eu) during cut
    p99 before the cut: p99(latency) during steady
    destroyed writes: destroyed_writes
    concurrent overwrites: concurrent_overwrites
