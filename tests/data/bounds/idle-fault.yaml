# A fault whose trigger never fires, which decides the verdict unless it is optional.
scenario: v1
name: idle-fault
duration: 2s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 10/s}]
faults: [{id: idle, inject: crash, upon: snapshot-installed, optional: false}]
