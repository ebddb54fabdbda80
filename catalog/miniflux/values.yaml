admin:
  username: ""
feeds:
  allowPrivateNetworks: false
memory: 256Mi
image:
  repository: docker.io/miniflux/miniflux
  tag: "2.3.6"
