apiVersion: apps/v1
kind: Deployment
metadata: {name: parcels}
spec:
  replicas: 2
  selector: {matchLabels: {app: parcels}}
  template:
    metadata: {labels: {app: parcels}}
    spec: {containers: [{name: main, image: example/parcels}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: postgresql}
spec:
  replicas: 3
  selector: {matchLabels: {app: postgresql}}
  template:
    metadata: {labels: {app: postgresql}}
    spec: {containers: [{name: main, image: postgres}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: 3
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec: {containers: [{name: main, image: apache/kafka}]}
