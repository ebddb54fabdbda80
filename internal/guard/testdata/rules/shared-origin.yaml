pass:
- case: without a route
- case: isolated
  facts: {route: {Spec: {mode: Isolated}, URL: "https://app.apps.example.org"}}
fail:
- case: shared
  facts: {route: {Spec: {mode: Shared}}}
  want:
  - "Route: the addon can act as its users: it shares the portal's origin and receives their tokens, including an admin's"
