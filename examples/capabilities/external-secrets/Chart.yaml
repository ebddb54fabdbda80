apiVersion: v2
name: external-secrets
version: 0.1.0
description: Stand-in for external-secrets; runs nothing
