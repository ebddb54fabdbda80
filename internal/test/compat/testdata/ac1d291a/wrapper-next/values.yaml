# The next version of the chart in ../wrapper/charts.
image: {repository: registry.invalid/notes, tag: ""}
title: Notes
nameOverride: notes
port: 9090
serviceType: LoadBalancer
sessionKey: ""
persistence: {enabled: false}
podSecurityContext: {}
rbac: {create: false}
