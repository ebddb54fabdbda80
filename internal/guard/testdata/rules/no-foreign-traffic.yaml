pass:
- case: Services without a selector, and with one for others
  neighbours:
    services: [{kind: Service, name: portal, labels: {}}, {kind: Service, name: db, labels: {app: db}}, {kind: Service, name: web, labels: {app: app, tier: web}}]
fail:
- case: a Service that selects them
  neighbours:
    services: [{kind: Service, name: portal, labels: {app: app}}]
  want: ["Deployment/app: its pods would receive traffic for Service/portal (spec.template.metadata.labels)"]
