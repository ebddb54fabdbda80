pass:
- case: a deployed addon
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/roles: staff}}
- case: a chart without a restriction
  facts: {route: {New: true}}
- case: a chart for the shared mode, from a manifest without a route
  facts: {route: {New: true, Unreviewed: true, URL: "https://app.apps.example.org"}}
- case: a deployed application without a route
  facts: {route: {Unreviewed: true, URL: "https://app.apps.example.org"}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/manifest: "{}"}}
- case: an application whose plan is reviewed, without a domain
  facts: {route: {New: true}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/manifest: "{}"}}
fail:
- case: without a route
  facts: {route: {New: true}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/roles: staff}}
  want:
  - >-
    Route: the chart limits access, which needs the isolated mode; without a route, anyone can read its pages, without sign-in;
    set spec.route to {"mode":"Shared"} to accept that; isolation needs a domain; to set one: zae install --set apps.domain=DOMAIN
- case: an application without a route
  facts: {route: {New: true, URL: "https://app.apps.example.org"}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/manifest: "{}"}}
  want:
  - >-
    Route: the chart relies on zae's sign-in; without a route, anyone can read its pages, without sign-in;
    set spec.route to {"mode":"Isolated","access":"SignedIn"}, or to {"mode":"Shared"} to accept that
- case: an application from a manifest, without a domain
  facts: {route: {New: true, Unreviewed: true}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/manifest: "{}"}}
  want:
  - >-
    Route: the chart relies on zae's sign-in; without a route, anyone can read its pages, without sign-in;
    set spec.route to {"mode":"Shared"} to accept that; isolation needs a domain; to set one: zae install --set apps.domain=DOMAIN
