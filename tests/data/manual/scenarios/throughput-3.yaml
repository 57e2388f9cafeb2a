scenario: v1
name: orders
duration: 20s
params: {indexes: 2}
matrix: {indexes: [2, 3]}
components:
  db:
    product: patroni
    storage: {data: 500GB, memory: 1GiB, indexes: "${indexes}", queries: [{prefix: report, rows: 20}]}
    disk: {iops: 3000}
workload:
  - {name: orders, target: db, rate: 200/s, mix: {write: 100%}, keys: {count: 10000}}
  - {name: reports, target: db, rate: 10/s, mix: {read: 100%}, keys: {prefix: report, preload: true}}
