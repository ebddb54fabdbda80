pass:
- case: to pull with, or the chart's own
  facts: {eventsTLSSecret: events-tls}
  objects: [{apiVersion: v1, kind: Secret, metadata: {name: own}}]
  pod: {imagePullSecrets: [{name: events-tls}], volumes: [{name: a, secret: {secretName: own}}]}
fail:
- case: mounted, and in a projection
  facts: {eventsTLSSecret: events-tls}
  pod: {volumes: [{name: a, secret: {secretName: events-tls}}, {name: b, projected: {sources: [{secret: {name: events-tls}}]}}]}
  want:
  - "reads the platform's event broker credentials (@.volumes[0].secret.secretName)"
  - "reads the platform's event broker credentials (@.volumes[1].projected.sources[0].secret.name)"
