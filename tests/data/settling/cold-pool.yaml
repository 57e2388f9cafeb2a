# The standby must read about 11,700 pages at 30 a second. No timer is involved.
scenario: v1
name: cold-pool
duration: 20s
topology: {regions: {eu: {nodes: [p1, p2, p3]}}}
components: {db: {product: patroni, runs-on: [p1, p2, p3], storage: {data: 100GB, memory: 16GiB}, disk: {iops: 30}}}
workload: [{name: users, target: db, rate: 60/s, mix: {read: 100%}, keys: {count: 1000000, pick: "hot(1000, 98%)", preload: true}}]
