apiVersion: v2
name: vault-bootstrap
description: An OpenBao or Vault Enterprise namespace for each tenant, configured through vault-config-operator
version: 0.3.0
