# Asynchronous primaries whose distant clients hold locks long enough to deadlock.
scenario: v1
name: distant-primaries
duration: 4s
topology:
  regions: {lab: {nodes: [n1, n2, n3]}, far: {nodes: 1}}
  links: [{between: [lab, far], latency: 20ms}]
components:
  keys: {kind: database, primary: n1, replicas: [n2, n3]}
  accounts: {kind: database, primary: n1, replicas: [n2, n3], isolation: serializable, deadlock: detect, deadlock-timeout: 100ms, lease: 1s, planted: none}
workload:
  - {name: users, target: keys, rate: 10/s}
  - {name: bank, kind: bank, target: accounts, clients: {far: 6}, rate: 40/s}
