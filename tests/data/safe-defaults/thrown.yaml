scenario: v1
name: thrown
duration: 2s
params: {db_password: none}
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, run: user, rate: 10/s}]
script: |
  export async function user() { throw new Error(`cannot log in with ${params.db_password}`); }
