admin:
  username: ""
feeds:
  allowPrivateNetworks: false
