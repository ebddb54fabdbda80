pass:
- case: known fields
  pod: {terminationGracePeriodSeconds: 5, hostUsers: false, shareProcessNamespace: true, setHostnameAsFQDN: false}
fail:
- case: a misspelt one
  pod: {hostnetwork: true, HostNetwork: true}
  want: ["unknown field: did you mean hostNetwork? (@.HostNetwork)", "unknown field: did you mean hostNetwork? (@.hostnetwork)"]
- case: swapped letters
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {replcias: 1, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {securityContext: {runAsNonRoot: true}, contianers: [{}], containers: [{name: a, image: x}]}}}}
  want:
  - "Deployment/a: unknown field: did you mean replicas? (spec.replcias)"
  - "Deployment/a: unknown field: did you mean containers? (spec.template.spec.contianers)"
- case: one that is unknown here
  pod: {hostEverything: null}
  want: ["unknown field (@.hostEverything)"]
- case: in containers and security contexts
  container: {privileged: true, securityContext: {Privileged: true, capabilities: {grant: [x]}}}
  want:
  - "unknown field (@.privileged)"
  - "unknown field: did you mean privileged? (@.securityContext.Privileged)"
  - "unknown field (@.securityContext.capabilities.grant)"
- case: in a volume
  pod: {volumes: [{name: a, secret: {name: x, secretName: app}}]}
  want: ["unknown field (@.volumes[0].secret.name)"]
  also: {own-secrets: ["Secret app is not rendered by the chart (@.volumes[0].secret.secretName)"]}
- case: in other kinds
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, clusterName: x}, spec: {}, "data ": {}}
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {externalIP: x}}
  want:
  - "ConfigMap/a: unknown field: did you mean data? ([data ])"
  - "ConfigMap/a: unknown field (metadata.clusterName)"
  - "ConfigMap/a: unknown field (spec)"
  - "Service/a: unknown field: did you mean externalIPs? (spec.externalIP)"
