# cas() reports a mismatch even if the value matches. Right: a failure.
scenario: v1
name: false-mismatch
duration: 40s
topology: {regions: {lab: {nodes: [a,b,c]}}}
components: {db: {kind: actors, run: R, replicas: 1}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, kind: cas-register}]
expect:
  - {that: "history(users) is linearizable"}
script: |
  export class R {
   rows = {};
  get(k) { return this.rows[k]; } put(k, v) { this.rows[k] = v; } cas(k,e,v) { return false; }
  }
