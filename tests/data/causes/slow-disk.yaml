# 2 MB/s of writes on a disk of 1 MB/s.
scenario: v1
name: slow-disk
duration: 10s
components: {db: {product: patroni, disk: {rate: 1MB/s}}}
workload: [{name: users, target: db, rate: 40/s, value: 50KB, mix: {write: 100%}, keys: {count: 100000}}]
