scenario: v1
name: line-break
duration: 2s
components: {db: {product: patroni}}
workload: [{name: users, target: db, run: user, rate: 20/s, arrival: constant, starts: 1s}]
script: |
  export const user = () => db.put("first line\n::error::second line", 1);
