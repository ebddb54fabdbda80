apiVersion: v2
name: meilisearch
version: 0.1.0
description: Stand-in for meilisearch; runs nothing
