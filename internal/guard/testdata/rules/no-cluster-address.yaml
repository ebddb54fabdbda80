pass:
- case: none, and headless
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {clusterIP: "", ports: [{port: 80}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: b}, spec: {clusterIP: None, clusterIPs: [None]}}
  - {apiVersion: v1, kind: Service, metadata: {name: c}, spec: {clusterIPs: [], ipFamilyPolicy: PreferDualStack, ports: [{port: 80}]}}
fail:
- case: chosen ones
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {clusterIP: 10.96.0.10, ports: [{port: 80}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: b}, spec: {clusterIPs: [10.96.0.11, "fd00::1"], ports: [{port: 80}]}}
  want:
  - "Service/a: fixed cluster IP not allowed (spec.clusterIP)"
  - "Service/b: fixed cluster IP not allowed (spec.clusterIPs[0])"
  - "Service/b: fixed cluster IP not allowed (spec.clusterIPs[1])"
