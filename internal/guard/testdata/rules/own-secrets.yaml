pass:
- case: rendered
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: own}}
  container: {env: [{name: A, valueFrom: {secretKeyRef: {name: own, key: a}}}], envFrom: [{secretRef: {name: own}}]}
- case: provided by the platform
  facts: {eventsTLSSecret: events, imagePullSecrets: [regcred, other]}
  pod:
    imagePullSecrets: [{name: regcred}, {name: other}]
    volumes: [{name: a, secret: {secretName: events}}, {name: b, projected: {sources: [{secret: {name: events}}]}}]
fail:
- case: from the environment, even when optional
  container: {env: [{name: A, value: x}, {name: B, valueFrom: {secretKeyRef: {name: portal-db, key: a, optional: true}}}], envFrom: [{secretRef: {name: portal-db, optional: true}}]}
  want:
  - "Secret portal-db is not rendered by the chart (@.env[1].valueFrom.secretKeyRef.name)"
  - "Secret portal-db is not rendered by the chart (@.envFrom[0].secretRef.name)"
- case: from volumes, and to pull with
  pod:
    imagePullSecrets: [{name: regcred}]
    volumes: [{name: a, secret: {secretName: portal-db, optional: true}}, {name: b, projected: {sources: [{secret: {name: portal-db}}]}}]
  want:
  - "Secret portal-db is not rendered by the chart (@.volumes[0].secret.secretName)"
  - "Secret portal-db is not rendered by the chart (@.volumes[1].projected.sources[0].secret.name)"
  - "Secret regcred is not rendered by the chart (@.imagePullSecrets[0].name)"
- case: without a name
  pod:
    imagePullSecrets: [{}]
    volumes: [{name: a, secret: {}}]
  want: ["Secret name is missing (@.volumes[0].secret.secretName)", "Secret name is missing (@.imagePullSecrets[0].name)"]
- case: the values of this very addon
  container: {envFrom: [{secretRef: {name: zaentrum-addon-app-generated}}]}
  want: ["Secret zaentrum-addon-app-generated is not rendered by the chart (@.envFrom[0].secretRef.name)"]
- case: a ConfigMap of that name
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: own}}
  container: {envFrom: [{secretRef: {name: own}}]}
  want: ["Secret own is not rendered by the chart (@.envFrom[0].secretRef.name)"]
