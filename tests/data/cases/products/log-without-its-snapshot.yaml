# A replica restarts on a disk that has lost its snapshot, but still has the log that followed it.
scenario: v1
name: log-without-its-snapshot
seed: 10
duration: 30s
topology: {regions: {dc: {nodes: 4}}}
components: {db: {product: redis-sentinel, down-after-milliseconds: 500, save: 2 1}}
workload: [{name: users, target: db, rate: 30/s, keys: {count: 5}, timeout: 1s}]
swarm: {version: 2, chance: 70%, faults: [wipe, lying-fsync, torn-write, lost-write, bit-rot, misdirected-write, fsync-error-then-clean, crash, partition, latency, duplicate, clock-jump]}
liveness: {heal-at: 20s, must-progress-within: 9s}
expect: [{that: availability > 99%, during: 25s..30s}]
