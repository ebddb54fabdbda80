pass:
- case: ClusterIP, headless, unset
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {type: ClusterIP}}
  - {apiVersion: v1, kind: Service, metadata: {name: b}, spec: {clusterIP: None}}
  - {apiVersion: v1, kind: Service, metadata: {name: c}, spec: {type: ""}}
fail:
- case: other types
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {type: NodePort}}
  - {apiVersion: v1, kind: Service, metadata: {name: b}, spec: {type: LoadBalancer}}
  - {apiVersion: v1, kind: Service, metadata: {name: c}, spec: {type: ExternalName}}
  - {apiVersion: v1, kind: Service, metadata: {name: d}, spec: {type: clusterip}}
  want:
  - "Service/a: Service type must be ClusterIP (spec.type)"
  - "Service/b: Service type must be ClusterIP (spec.type)"
  - "Service/c: Service type must be ClusterIP (spec.type)"
  - "Service/d: Service type must be ClusterIP (spec.type)"
