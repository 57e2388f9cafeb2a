scenario: v1
name: cold-setup
duration: 8s
topology:
  regions: {east: {nodes: 1}, west: {nodes: 2}}
  links: [{between: [east, west], latency: 20ms}]
components:
  sessions: {product: redis-sentinel, min-replicas-to-write: 1}
workload: [{name: users, target: sessions, run: visit, clients: {east: 1}, rate: 10/s, starts: 3s}]
script: |
  export const setup = () => sessions.put("visits", 0);
  export async function visit() {
    check("counted", await sessions.add("visits", 1) > 0);
  }
