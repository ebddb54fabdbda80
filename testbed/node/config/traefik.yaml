global: {checkNewVersion: false, sendAnonymousUsage: false}
log: {level: INFO, noColor: true}
accessLog: {}
entryPoints:
  websecure:
    address: "{{.NodeIP}}:443"
    http: {tls: {}}
  {{- if .ACME}}
  web:
    address: "{{.NodeIP}}:80"
  {{- end}}
  {{- with .PublishedPort}}
  published:
    address: "{{$.NodeIP}}:{{.}}"
  {{- end}}
providers:
  file: {filename: "{{.Dir}}/etc/traefik-tls.yaml"}
  kubernetesIngress:
    ingressEndpoint: {ip: "{{.NodeIP}}"}
