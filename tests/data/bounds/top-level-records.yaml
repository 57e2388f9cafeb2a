# Top-level records whose required keys are text, and a real HTTP service with the rarer requests.
scenario: v1
name: top-level-records
duration: 1s
topology: {regions: {here: {nodes: [n1]}}}
components: {store: {kind: kv-store, protocol: primary-backup, runs-on: [n1]}}
workload: [{name: users, target: store, rate: 10/s}]
expect: [{that: history(users) is linearizable}]
assumptions:
  - {id: A1, reason: The rate is not measured., path: workload.users.rate, value: 10/s, alternative: 20/s, workloads: [users]}
real:
  store:
    speaks: http
    nodes: {n1: {compose: web, port: 8080}}
    read: {get: "/{key}"}
    write: {put: "/{key}", json: {to: "{value}"}}
    take: {post: "/{key}/take"}
    prepare: {put: "/{key}"}
    remove: {delete: "/{key}"}
