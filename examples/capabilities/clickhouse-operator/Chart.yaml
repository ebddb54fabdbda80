apiVersion: v2
name: clickhouse-operator
version: 0.1.0
description: Stand-in for clickhouse-operator; runs nothing
