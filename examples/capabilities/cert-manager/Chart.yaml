apiVersion: v2
name: cert-manager
version: 0.1.0
description: Stand-in for cert-manager; runs nothing
