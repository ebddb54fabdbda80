apiVersion: v2
name: vault-tenant
description: One tenant's Vault access. The template controller renders this chart; install vault-bootstrap instead
version: 0.3.0
