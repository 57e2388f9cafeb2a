services:
  postgresql: {workers: 10}
  mongodb: {workers: 10, replicas: 3}
