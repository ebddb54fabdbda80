apiVersion: v2
name: librechat
version: 0.1.0
description: Stand-in for librechat; runs nothing
