pass:
- case: next to the portal and the provider
  facts:
    route:
      Spec: {mode: Isolated, peers: [{namespace: monitoring, podLabels: {app.kubernetes.io/name: prometheus}}]}
      URL: https://app.example.org
      PortalHost: portal.example.org
      Issuer: https://id.example.org/realms/a
fail:
- case: without a domain
  facts: {route: {Spec: {mode: Isolated}}}
  want:
  - "Route: the mode Isolated needs a domain for applications; to set one: zae install --set apps.domain=DOMAIN"
- case: the portal's host on another port
  facts: {route: {Spec: {mode: Isolated}, URL: "https://app.example.org:8443", PortalHost: App.example.org}}
  want:
  - "Route: the addon's host would be the portal's host, app.example.org; choose another name"
- case: the provider's host
  facts: {route: {Spec: {mode: Isolated}, URL: "https://app.example.org", Issuer: "https://app.example.org/realms/a"}}
  want:
  - "Route: the addon's host would be the identity provider's host, app.example.org; choose another name"
- case: an invalid peer
  facts: {route: {Spec: {mode: Isolated, peers: [{podLabels: {app: "a b"}}]}, URL: "https://app.example.org"}}
  want:
  - "Route: a peer has an invalid label name or value"
- case: a primary Service without a selector
  facts: {route: {Spec: {mode: Isolated}, URL: "https://app.example.org"}}
  bare: true
  objects: [{apiVersion: v1, kind: Service, metadata: {name: app}, spec: {ports: [{port: 80}]}}]
  want:
  - "Route: the primary Service of an isolated addon must have a selector"
