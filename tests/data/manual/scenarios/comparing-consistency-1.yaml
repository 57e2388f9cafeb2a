scenario: v1
name: levels
duration: 20s
warmup: 2s
params: {level: linearizable}
matrix: {level: [linearizable, causal, eventual]}
topology:
  regions: {eu: {nodes: 2}, us: {nodes: 1}}
  links: [{between: [eu, us], latency: 40ms}]
components:
  db: {kind: kv-store, consistency: "${level}"}
workload:
  - {name: users, target: db, clients: {eu: 2, us: 2}, rate: 50/s, keys: {count: 10}}
faults:
  - {id: cut, at: 8s, for: 5s, inject: partition, groups: [[eu], [us]]}
check:
  - {history: users, models: [all], severity: warn}    # a model that cannot be decided is only a warning
expect:
  - {that: history(users) is linearizable, when: {level: linearizable}}
  - {that: history(users) is not linearizable, unless: {level: linearizable}}
  - {that: converged within 5s, after: cut}
