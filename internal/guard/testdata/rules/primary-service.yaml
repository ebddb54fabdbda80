pass:
- case: the Service is rendered
fail:
- case: nothing is rendered
  bare: true
  want: ["Chart: no Service named app, as required by annotation zaentrum.io/primary"]
- case: another Service
  bare: true
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: app-api}, spec: {ports: [{port: 80}]}}
  want: ["Chart: no Service named app, as required by annotation zaentrum.io/primary"]
- case: another kind of that name
  bare: true
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: app}}
  want: ["Chart: no Service named app, as required by annotation zaentrum.io/primary"]
- case: a Service of another group
  bare: true
  objects:
  - {apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: app}, spec: {ports: [{port: 80}]}}
  want: ["Chart: no Service named app, as required by annotation zaentrum.io/primary"]
  also: {allowed-kind: ["Service/app: only allowed in apiVersion v1 (apiVersion)"]}
- case: an address in place of a name
  chart: {annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: "app.other.svc:8080/x"}}
  want: ["Chart: no Service named app.other.svc:8080/x, as required by annotation zaentrum.io/primary"]
