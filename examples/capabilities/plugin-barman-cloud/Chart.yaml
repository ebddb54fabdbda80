apiVersion: v2
name: plugin-barman-cloud
version: 0.1.0
description: Stand-in for plugin-barman-cloud; runs nothing
