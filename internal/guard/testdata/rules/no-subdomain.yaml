pass:
- case: none, and a host name alone
  pod: {subdomain: "", hostname: h, setHostnameAsFQDN: true, hostnameOverride: a.example}
fail:
- case: a name that shadows another
  pod: {hostname: zaentrum, subdomain: localhost}
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {clusterIP: None, selector: {app: app}, ports: [{port: 80}]}}
  want: ["subdomain not allowed (@.subdomain)"]
- case: one for the pods of an indexed Job
  pod: {subdomain: app}
  want: ["subdomain not allowed (@.subdomain)"]
