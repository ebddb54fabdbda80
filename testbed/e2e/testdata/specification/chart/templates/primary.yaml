apiVersion: apps/v1
kind: Deployment
metadata: {name: example}
spec:
  selector: {matchLabels: {app: example}}
  template:
    metadata: {labels: {app: example}}
    spec: {containers: [{name: primary, image: "registry.invalid/example:1"}]}
---
apiVersion: v1
kind: Service
metadata: {name: example}
spec: {selector: {app: example}, ports: [{port: 80}]}
