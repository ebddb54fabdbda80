apiVersion: v2
name: vault-config-operator
version: 0.1.0
description: Stand-in for vault-config-operator; runs nothing
