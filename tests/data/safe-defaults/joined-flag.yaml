scenario: v1
name: joined-flag
duration: 2s
params: {db_password: none}
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 10/s}]
description: "-p${db_password}"
