pass:
- case: a deployed addon
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/roles: staff}}
- case: a chart without a restriction
  facts: {route: {New: true}}
fail:
- case: without a route
  facts: {route: {New: true}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/roles: staff}}
  want:
  - "Route: the chart limits access, which needs the isolated mode; without a route, anyone can read its pages, without sign-in"
