# https://github.com/atomix/atomix/issues/360
# The coordinator of a two-phase commit is lost with its disk. Are the locks ever released? No: prepared transactions
# block for ever (Gray and Lamport, Consensus on Transaction Commit). New keys hide that, so the screen must say so.
# screen: still held their locks at the end.*max-writes-per-key
# screen: availability +<= [\d.]+%
scenario: v1
name: coordinator-lost-for-good
duration: 12s
topology: {regions: {dc: {nodes: [n1, n2, n3]}}}
components:
  db: {kind: database, shards: 3, isolation: serializable, commit: two-phase, decision-log: disk, disk: {fsync: 5ms}}
workload: [{name: txns, kind: list-append, target: db, clients: 3, rate: 100/s, keys: {count: 50}, min-txn-length: 2}]
faults: [{id: crash, at: 3s, inject: crash, nodes: [n1]}]
expect: [{that: history(txns) is serializable}]
