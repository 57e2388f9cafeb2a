# The configurations of ../configurations.tsv. The parameters come from the two 'fit' rows and the disk.
scenario: v1
name: throughput-postgres
duration: 6000ms
warmup: 4000ms
params: {read: 500us, write: 500us, fsync: 300us}
topology:
  regions: {dc: {nodes: 1, cores: 1}}
  links: [{within: [dc], latency: 25us}]
components:
  db:
    product: patroni
    isolation: read-committed
    cpu: {read: "${read}", write: "${write}"}
    disk: {fsync: "${fsync}"}
workload:
  - name: users
    target: db
    clients: {dc: 64}
    think: 0s
    starts: 3s
    timeout: 60s
    mix: {read: 0%, write: 100%}
    keys: {count: 10000, preload: true}
report: {table: {rate: throughput}}
designs:
  fit-read:
    workload: [{name: users, mix: {read: 100%, write: 0%}}]
  fit-write: {}
  mixed-1:
    workload: [{name: users, mix: {read: 50%, write: 50%}}]
  write-3:
    topology: {regions: {dc: {nodes: 3}}}
  mostly-read-3:
    topology: {regions: {dc: {nodes: 3}}}
    workload: [{name: users, mix: {read: 90%, write: 10%}}]
  one-key-1:
    workload: [{name: users, keys: {count: 1}}]
  write-3-acknowledged:
    topology: {regions: {dc: {nodes: 3}}}
    components: {db: {synchronous_mode: true}}
  mixed-3-acknowledged:
    topology: {regions: {dc: {nodes: 3}}}
    components: {db: {synchronous_mode: true}}
    workload: [{name: users, mix: {read: 50%, write: 50%}}]
  write-2:
    topology: {regions: {dc: {nodes: 2}}}
