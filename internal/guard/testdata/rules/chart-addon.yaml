pass:
- case: the annotation is true
fail:
- case: no annotation
  chart: {annotations: {zaentrum.io/primary: app}}
  want: ['Chart: annotation zaentrum.io/addon must be "true"']
- case: another value
  chart: {annotations: {zaentrum.io/addon: "yes", zaentrum.io/primary: app}}
  want: ['Chart: annotation zaentrum.io/addon must be "true"']
- case: no annotations at all
  chart: {annotations: null}
  want: ['Chart: annotation zaentrum.io/addon must be "true"']
  also: {chart-primary: ["Chart: annotation zaentrum.io/primary is missing; for the chart's only Service, add zaentrum.io/primary: app"]}
