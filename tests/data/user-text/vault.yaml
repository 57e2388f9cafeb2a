scenario: v1
name: vault
duration: 4s
params: {secrets-db: raft}
matrix: {secrets-db: [raft, primary-backup]}
components: {vault: {kind: kv-store, protocol: "${secrets-db}"}}
workload: [{name: password-resets, target: vault, rate: 20/s, starts: 1s}]
expect: [{that: "availability(workload=password-resets) > 99%"}]
report:
  table: {password resets served: "availability(workload=password-resets)"}
