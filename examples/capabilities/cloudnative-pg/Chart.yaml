apiVersion: v2
name: cloudnative-pg
version: 0.1.0
description: Stand-in for cloudnative-pg; runs nothing
