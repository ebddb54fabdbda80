apiVersion: v2
name: litellm-operator
version: 0.1.0
description: Stand-in for litellm-operator; runs nothing
