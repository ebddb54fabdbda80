apiVersion: v2
name: redis-operator
version: 0.1.0
description: Stand-in for redis-operator; runs nothing
