# The job finished before the fault, and the users recover. Right: a pass.
scenario: v1
name: job-liveness
duration: 40s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s}, {name: job, run: job, starts: 2s}]
faults: [{id: out, at: 10s, for: 15s, inject: crash, service: db}]
liveness: {heal-at: 25s, must-progress-within: 10s}
script: |
  export async function job() { await db.put("x", 1); }
