pass:
- case: another Service
  objects: [{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {clusterIP: None, ports: [{port: 80}]}}]
fail:
- case: headless, without a selector
  bare: true
  objects: [{apiVersion: v1, kind: Service, metadata: {name: app}, spec: {clusterIP: None, ports: [{port: 80}]}}]
  want:
  - "Service/app: the primary Service is headless (spec.clusterIP)"
  - "Service/app: the primary Service has no selector (spec.selector)"
