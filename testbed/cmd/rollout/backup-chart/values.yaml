version: v0 # a new one replaces the pod without a backup
tag: 1 # a new image waits for a backup
