pass:
- case: values that JSON writes in two ways
  container:
    resources: {limits: {cpu: 1, memory: 512Mi, example.com/gpu: 1.5}}
    readinessProbe: {httpGet: {port: http}}
    livenessProbe: {httpGet: {port: 8080}}
- case: null is absent
  pod: {securityContext: null, volumes: null, tolerations: null}
- case: a time
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: a}, data: {key: c2VjcmV0}}
fail:
- case: labels and annotations that are not strings
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {a: 1, b: true, c: null, d: {}, e: fine}, annotations: {on: off, x/y: 1.0}}}
  want:
  - "ConfigMap/a: wrong type, must be a string (metadata.annotations.on)"
  - "ConfigMap/a: wrong type, must be a string (metadata.annotations[x/y])"
  - "ConfigMap/a: wrong type, must be a string (metadata.labels.a)"
  - "ConfigMap/a: wrong type, must be a string (metadata.labels.b)"
  - "ConfigMap/a: must not be null: set a value or omit the key (metadata.labels.c)"
  - "ConfigMap/a: wrong type, must be a string (metadata.labels.d)"
- case: on pods
  template: {labels: {app: app, n: 1}, annotations: [x]}
  want: ["wrong type, must be an object (@.annotations)", "wrong type, must be a string (@.labels.n)"]
- case: numbers and booleans in quotes
  container: {securityContext: {runAsUser: "0", readOnlyRootFilesystem: "true"}, ports: [{containerPort: "80"}]}
  want:
  - "wrong type, must be a 32-bit integer (@.ports[0].containerPort)"
  - "wrong type, must be true or false (@.securityContext.readOnlyRootFilesystem)"
  - "wrong type, must be an integer (@.securityContext.runAsUser)"
- case: numbers with a fraction, or too large
  container: {securityContext: {runAsGroup: 1.0}, ports: [{containerPort: 4294967376}]}
  want:
  - "wrong type, must be a 32-bit integer (@.ports[0].containerPort)"
  - "wrong type, must be an integer (@.securityContext.runAsGroup)"
- case: a mapping in place of a list, and the other way round
  pod: {volumes: {name: a}, securityContext: [], affinity: x}
  want:
  - "wrong type, must be an object (@.affinity)"
  - "wrong type, must be an object (@.securityContext)"
  - "wrong type, must be a list (@.volumes)"
- case: nothing in a list
  pod: {volumes: [null], tolerations: [null, x]}
  want:
  - "wrong type, must be an object (@.tolerations[0])"
  - "wrong type, must be an object (@.tolerations[1])"
  - "wrong type, must be an object (@.volumes[0])"
- case: invalid strings, quantities, ports, base64 and times
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, creationTimestamp: yesterday}, data: {port: 8080, empty: null}, binaryData: {x: "?"}}
  - {apiVersion: v1, kind: Secret, metadata: {name: a}, data: {key: "not base64"}, stringData: {n: 5}}
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {resources: {requests: {storage: much}}}}
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80, targetPort: 80.5}]}}
  want:
  - "ConfigMap/a: wrong type, must be base64 text (binaryData.x)"
  - "ConfigMap/a: must not be null: set a value or omit the key (data.empty)"
  - "ConfigMap/a: wrong type, must be a string (data.port)"
  - "ConfigMap/a: wrong type, must be a time (metadata.creationTimestamp)"
  - "Secret/a: wrong type, must be base64 text (data.key)"
  - "Secret/a: wrong type, must be a string (stringData.n)"
  - "PersistentVolumeClaim/a: wrong type, must be a quantity (spec.resources.requests.storage)"
  - "Service/a: wrong type, must be an integer or a string (spec.ports[0].targetPort)"
  also: {server-set-field: ["ConfigMap/a: is set by the cluster, not by a chart (metadata.creationTimestamp)"]}
- case: environment that is not a string
  container: {env: [{name: A, value: 1}, {name: B, value: true}]}
  want: ["wrong type, must be a string (@.env[0].value)", "wrong type, must be a string (@.env[1].value)"]
