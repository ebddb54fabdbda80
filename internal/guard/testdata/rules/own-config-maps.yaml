pass:
- case: rendered
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: own}}
  container: {env: [{name: A, valueFrom: {configMapKeyRef: {name: own, key: a}}}], envFrom: [{prefix: X_, configMapRef: {name: own}}]}
fail:
- case: from the environment
  facts: {eventsTLSSecret: events}
  container: {env: [{name: B, valueFrom: {configMapKeyRef: {name: portal, key: a}}}], envFrom: [{configMapRef: {name: events}}]}
  want:
  - "ConfigMap portal is not rendered by the chart (@.env[0].valueFrom.configMapKeyRef.name)"
  - "ConfigMap events is not rendered by the chart (@.envFrom[0].configMapRef.name)"
- case: from volumes
  pod: {volumes: [{name: a, configMap: {name: kube-root-ca.crt}}, {name: b, projected: {sources: [{configMap: {name: portal}}]}}, {name: c, configMap: {}}]}
  want:
  - "ConfigMap kube-root-ca.crt is not rendered by the chart (@.volumes[0].configMap.name)"
  - "ConfigMap portal is not rendered by the chart (@.volumes[1].projected.sources[0].configMap.name)"
  - "ConfigMap name is missing (@.volumes[2].configMap.name)"
