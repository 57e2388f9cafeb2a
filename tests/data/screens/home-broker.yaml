# Kafka spreads the leaders of a topic over all brokers.
scenario: v1
name: home-broker
duration: 5s
topology: {regions: {east: {nodes: 1}, west: {nodes: 1}, north: {nodes: 1}}, home: north}
components: {log: {kind: message-broker, partitions: 3, replicas: 2}}
workload: [{name: users, kind: messages, target: log, clients: {north: 2}, rate: 20/s}]
