scenario: v1
name: retry-after-a-failover
# Two nodes, and an application that retries on the other one. What happens to inserts with async and with sync replication?
duration: 40s
topology:
  regions: {east: {nodes: 1}, west: {nodes: 1}, app: {}}
components:
  db: {kind: database, primary: east, replicas: [west], promote: {policy: manual, decision: 2s, takes: 1s}}
designs:
  async: {components: {db: {replication: {mode: async}, primary-backup: {shipping-delay: 200ms}}}}
  sync: {components: {db: {replication: {mode: sync}}}}
workload:
  - {name: inserts, target: db, clients: {app: 4}, rate: 50/s, mix: {write: 100%}, keys: {count: 1000000}, timeout: 15s, retry: {max: 10, attempt-timeout: 1s}}
faults:
  - {id: out, at: 10s, inject: region-outage, region: east}
expect:
  - {that: lost_writes > 4, when: {design: async}}
  - {that: lost_writes < 20, when: {design: async}}
  - {that: lost_writes == 0, when: {design: sync}}
  - {that: duplicates > 0, when: {design: sync}}
