# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: swarm-of-databases
title: "Every database product under random faults: does each level keep its vendor's guarantee?"
description: >
  Each design is one product at one consistency level, and its 'guarantee' is what the vendor documents. Each seed
  selects crashes, pauses, partitions, delays and message loss. Clocks and disks stay correct, as the vendors assume.
  Set 'guarantee' to that of the next stronger level to see the anomaly that separates the two.
tags: [swarm, consistency, multi-region]

seed: 1
duration: 240s
warmup: 10s

params: {guarantee: "converged within 60s", fault: packet-loss}

topology:
  regions:
    us: {zones: [us-a, us-b, us-c], nodes: 3}

workload:
  - {name: users, target: db, clients: {us: 3}, rate: 10/s, keys: {count: 4}, mix: {read: 60%, write: 40%}, roam: 20%, timeout: 2s}
  # Later writes do not replace these, so that every loss or divergence remains visible.
  - {name: ledger, target: db, rate: 3/s, keys: {prefix: entry, count: 1000000}, mix: {write: 100%}, timeout: 2s}

# Random faults rarely outlast a failover timer of 30 s, so every seed also isolates the first primary.
faults: [{id: isolated, at: 15s, for: 45s, inject: partition, groups: [[us-a], [us-b, us-c]]}]

swarm: {faults: [crash, pause, partition, latency, "${fault}"], chance: 70%}

# An RDS failover that starts just before the faults heal can take 120 s.
liveness: {heal-at: 115s, must-progress-within: 124s}

expect:
  - that: ${guarantee}

designs:
  patroni:
    components: {db: {product: patroni}}
  patroni-sync:
    components: {db: {product: patroni, synchronous_mode: true, synchronous_mode_strict: true}}
    workload: [{name: users, reads: {from: nearest}}]
    params: {guarantee: "lost_writes == 0"}
  rds:
    components: {db: {product: rds-multi-az}}
    params: {guarantee: "lost_writes == 0"}
  rds-cluster:
    components: {db: {product: rds-multi-az-cluster}}
    workload: [{name: users, reads: {from: nearest}}]
    params: {guarantee: "lost_writes == 0"}
  aurora:
    components: {db: {product: aurora}}
    workload: [{name: users, reads: {from: nearest}}]
    params: {guarantee: "lost_writes == 0"}
  aurora-global:
    components: {db: {product: aurora-global}}
    topology: &three-regions
      regions: {eu: {zones: [a, b, c]}, asia: {zones: [a, b, c]}}
      links: [{between: [us, eu], latency: 35ms}, {between: [us, asia], latency: 75ms}, {between: [eu, asia], latency: 105ms}]
    workload: [{name: users, clients: {eu: 2, asia: 2}, reads: {from: nearest}}]
  statefulset:
    components: {db: {product: kubernetes-eviction}}
    params: {guarantee: "lost_writes == 0"}
  mysql:
    components: {db: {product: mysql-orchestrator}}
  redis-sentinel:
    components: {db: {product: redis-sentinel}}
  redis-cluster:
    components: {db: {product: redis-cluster}}
    topology: {regions: {us: {nodes: 6}}}
  mongodb-w1:
    components: {db: {product: mongodb, w: 1}}
  mongodb-majority:
    components: {db: {product: mongodb}}
    workload: [{name: users, reads: {from: nearest, level: majority}}]
    params: {guarantee: "lost_writes == 0"}
  mongodb-session:
    components: {db: {product: mongodb}}
    workload: [{name: users, reads: {from: nearest, level: session}}]
    params: {guarantee: "history(users) is session"}
  mongodb-linearizable:
    components: {db: {product: mongodb}}
    workload: [{name: users, reads: {level: linearizable}}]
    params: {guarantee: "history(users) is linearizable"}
  etcd-serializable:
    components: {db: {product: etcd}}
    workload: [{name: users, reads: {level: serializable}}]
    params: {guarantee: "lost_writes == 0"}
  etcd:
    components: {db: {product: etcd}}
    params: {guarantee: "history(users) is linearizable"}
  cassandra-one:
    components: {db: {product: cassandra, commitlog_sync: batch, consistency_level: ONE, quorum: {anti-entropy-interval: 10s}}}
  cassandra-local-quorum:
    components: {db: {product: cassandra, commitlog_sync: batch, consistency_level: LOCAL_QUORUM, quorum: {anti-entropy-interval: 10s}}}
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}}]
  cassandra-quorum:
    components: {db: {product: cassandra, commitlog_sync: batch, consistency_level: QUORUM}}
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}}]
    params: {guarantee: "stale_reads == 0"}
  dynamodb-eventual:
    components: {db: {product: dynamodb-global-tables}}
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}}]
  dynamodb-strong:
    components: {db: {product: dynamodb-global-tables, MultiRegionConsistency: STRONG, ConsistentRead: true}}
    faults: [{id: isolated, optional: true}]   # one replica per region, so the zones of us have nothing to separate
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}}]
    params: {guarantee: "history(users) is linearizable"}
  cosmos-eventual:
    components: {db: {product: cosmos-db, defaultConsistencyLevel: Eventual}}
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}}]
  cosmos-prefix:
    components: {db: {product: cosmos-db, defaultConsistencyLevel: ConsistentPrefix}}
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}}]
  cosmos-session:
    components: {db: {product: cosmos-db, defaultConsistencyLevel: Session}}
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}, roam: 0%}]
    params: {guarantee: "history(users) is session"}
  cosmos-bounded:
    components: {db: {product: cosmos-db, defaultConsistencyLevel: BoundedStaleness}}
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}, roam: 0%}]
    params: {guarantee: "max(staleness) <= 300s"}
  cosmos-strong:
    components: {db: {product: cosmos-db, defaultConsistencyLevel: Strong}}
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}}]
    params: {guarantee: "history(users) is linearizable"}
  cockroachdb-stale:
    components: {db: {product: cockroachdb, primary_region: us, survive: region}}
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}, reads: {from: nearest, max-staleness: 5s}}]
    params: {guarantee: "max(staleness) <= 5s"}
  cockroachdb:
    components: {db: {product: cockroachdb, primary_region: us, survive: region}}
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}}]
    params: {guarantee: "history(users) is linearizable"}
  cockroachdb-transactions:
    components: {db: {product: cockroachdb, kind: database, shards: 2}}
    workload: [{name: users, kind: list-append, min-txn-length: 2, mix: null}, {name: ledger, kind: list-append, mix: null}]
    params: {guarantee: "history(users) is serializable"}
  spanner-stale:
    components: {db: {product: spanner, config: multi-region}}
    topology: *three-regions
    workload: [{name: users, clients: {eu: 2, asia: 2}, reads: {from: nearest, max-staleness: 15s}}]
    params: {guarantee: "max(staleness) <= 15s"}
  spanner-transactions:
    components: {db: {product: spanner, kind: database, shards: 2}}
    workload: [{name: users, kind: list-append, min-txn-length: 2, mix: null}, {name: ledger, kind: list-append, mix: null}]
    params: {guarantee: "history(users) is strict-serializable"}
  vitess:
    components: {db: {product: vitess, durability-policy: semi_sync, transaction_mode: twopc}}
    topology: {regions: {us: {nodes: 6}}}
    workload: [{name: users, kind: list-append, min-txn-length: 2, mix: null}, {name: ledger, kind: list-append, mix: null}]
    params: {guarantee: "history(users) is read-committed"}
  citus:
    components: {db: {product: citus, synchronous_mode_strict: true}}
    topology: {regions: {us: {nodes: 6}}}
    workload: [{name: users, kind: list-append, min-txn-length: 2, mix: null}, {name: ledger, kind: list-append, mix: null}]
    params: {guarantee: "history(users) is read-committed"}

report:
  store: lean
