# Reads are served by the local replica (0.4 ms), as they are with 100% reads.
scenario: v1
name: d4-follower-reads
duration: 30s
warmup: 10s
params: {c: sequential}
matrix: {c: [sequential, consistent-prefix]}
topology: {regions: {eu: {nodes: 1}, us: {nodes: 1}, ap: {nodes: 1}}}
components: {db: {kind: kv-store, consistency: "${c}"}}
workload: [{name: users, clients: {eu: 4, us: 4, ap: 4}, target: db, rate: 120/s, keys: {count: 1000}, mix: {read: 95%, write: 5%}}]
expect:
  - {that: "p50(latency, op=read, region=eu) < 5ms"}
  - {that: "p50(latency, op=read, region=us) < 5ms"}
  - {that: "p50(latency, op=read, region=ap) < 5ms"}
