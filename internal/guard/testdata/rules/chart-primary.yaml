pass:
- case: the annotation names a Service
fail:
- case: no annotation
  chart: {annotations: {zaentrum.io/addon: "true"}}
  want: ["Chart: annotation zaentrum.io/primary is missing; for the chart's only Service, add zaentrum.io/primary: app"]
- case: an empty one
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: ""}}
  want: ["Chart: annotation zaentrum.io/primary is missing; for the chart's only Service, add zaentrum.io/primary: app"]
