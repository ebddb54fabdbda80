pass:
- case: labels of the chart's pods, or of the operator on them
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {selector: {app: app}}}
  - {apiVersion: v1, kind: Service, metadata: {name: b}, spec: {selector: {zaentrum.io/component: app}}}
  - {apiVersion: v1, kind: Service, metadata: {name: c}, spec: {selector: {zaentrum.io/addon: app}}}
  - {apiVersion: v1, kind: Service, metadata: {name: d}}
fail:
- case: unmatched labels
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {selector: {app: portal-api}}}
  - {apiVersion: v1, kind: Service, metadata: {name: b}, spec: {selector: {app: app, tier: web}}}
  - {apiVersion: v1, kind: Service, metadata: {name: c}, spec: {selector: {zaentrum.io/addon: other}}}
  - {apiVersion: v1, kind: Service, metadata: {name: d}, spec: {selector: {zaentrum.io/component: portal-api}}}
  - {apiVersion: v1, kind: Service, metadata: {name: e}, spec: {selector: {app.kubernetes.io/managed-by: Helm}}}
  want:
  - "Service/a: selects none of the chart's pods (spec.selector)"
  - "Service/b: selects none of the chart's pods (spec.selector)"
  - "Service/c: selects none of the chart's pods (spec.selector)"
  - "Service/d: selects none of the chart's pods (spec.selector)"
  - "Service/e: selects none of the chart's pods (spec.selector)"
