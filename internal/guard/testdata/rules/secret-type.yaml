pass:
- case: the allowed types
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: a}}
  - {apiVersion: v1, kind: Secret, metadata: {name: b}, type: ""}
  - {apiVersion: v1, kind: Secret, metadata: {name: c}, type: Opaque}
  - {apiVersion: v1, kind: Secret, metadata: {name: d}, type: kubernetes.io/tls}
  - {apiVersion: v1, kind: Secret, metadata: {name: e}, type: kubernetes.io/dockerconfigjson}
  - {apiVersion: v1, kind: Secret, metadata: {name: f}, type: kubernetes.io/basic-auth}
  - {apiVersion: v1, kind: Secret, metadata: {name: g}, type: kubernetes.io/ssh-auth}
fail:
- case: other types
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: a}, type: kubernetes.io/service-account-token}
  - {apiVersion: v1, kind: Secret, metadata: {name: b}, type: bootstrap.kubernetes.io/token}
  - {apiVersion: v1, kind: Secret, metadata: {name: c}, type: kubernetes.io/dockercfg}
  - {apiVersion: v1, kind: Secret, metadata: {name: d}, type: example.org/own}
  - {apiVersion: v1, kind: Secret, metadata: {name: e}, type: opaque}
  want:
  - "Secret/a: Secret type not allowed (type)"
  - "Secret/b: Secret type not allowed (type)"
  - "Secret/c: Secret type not allowed (type)"
  - "Secret/d: Secret type not allowed (type)"
  - "Secret/e: Secret type not allowed (type)"
- case: one that is not a string
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: a}, type: [kubernetes.io/service-account-token]}
  want: ["Secret/a: Secret type not allowed (type)"]
  also: {wrong-type: ["Secret/a: wrong type, must be a string (type)"]}
