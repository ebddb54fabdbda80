pass:
- case: a deployed addon
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/roles: staff}}
- case: a chart without a restriction
  facts: {route: {New: true}}
- case: a chart for the shared mode, from a manifest without a route
  facts: {route: {New: true, NewChart: true, URL: "https://app.apps.example.org"}}
- case: a deployed application without a route
  facts: {route: {URL: "https://app.apps.example.org"}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/manifest: "{}"}}
- case: an application in an offline command
  facts: {route: {New: true}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/manifest: "{}"}}
- case: a later chart without a restriction
  facts: {route: {NewChart: true}}
- case: first groups with an access rule
  facts: {route: {FirstGroups: true, URL: "https://app.apps.example.org", Spec: {mode: Isolated, access: SignedIn, groups: [finance]}}}
- case: deployed groups without an access rule
  facts: {route: {NewChart: true, URL: "https://app.apps.example.org", Spec: {mode: Isolated, groups: [finance]}}}
fail:
- case: first groups without an access rule
  facts: {route: {FirstGroups: true, URL: "https://app.apps.example.org", Spec: {mode: Isolated, groups: [finance]}}}
  want:
  - >-
    Route: groups only select what the application receives, and do not limit who can open it; to admit only finance,
    set access: Roles and roles (--role); to admit any signed-in user, set access: SignedIn (--access signed-in)
- case: an addon that becomes isolated without an access rule
  facts: {route: {Isolates: true, URL: "https://app.apps.example.org", Spec: {mode: Isolated}}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/roles: staff}}
  want:
  - "Route: the chart admits only users with the role staff, but the route has no access rule"
- case: a later chart with roles, and a route without an access rule
  facts: {route: {NewChart: true, URL: "https://app.apps.example.org", Spec: {mode: Isolated}}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/roles: staff}}
  want:
  - "Route: the chart admits only users with the role staff, but the route has no access rule"
- case: a later chart without a route
  facts: {route: {NewChart: true}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/roles: staff}}
  want:
  - >-
    Route: the chart limits access, which needs the isolated mode; without a route, anyone can read its pages, without sign-in;
    set spec.route to {"mode":"Shared"} to accept that; isolation needs a domain; to set one: zae install --set apps.domain=DOMAIN
- case: an application without a route
  facts: {route: {New: true, NewChart: true, URL: "https://app.apps.example.org"}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/manifest: "{}"}}
  want:
  - >-
    Route: the chart relies on zae's sign-in; without a route, anyone can read its pages, without sign-in;
    set spec.route to {"mode":"Isolated","access":"SignedIn"}, or to {"mode":"Shared"} to accept that
- case: an application without a domain
  facts: {route: {New: true, NewChart: true}}
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: app, zaentrum.io/manifest: "{}"}}
  want:
  - >-
    Route: the chart relies on zae's sign-in; without a route, anyone can read its pages, without sign-in;
    set spec.route to {"mode":"Shared"} to accept that; isolation needs a domain; to set one: zae install --set apps.domain=DOMAIN
