apiVersion: v2
name: vault-bootstrap
description: A Vault Enterprise namespace for each tenant, configured through vault-config-operator
version: 0.1.0
