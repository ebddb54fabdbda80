image:
  repository: "[[ .Repository ]]"
  tag: "[[ .Tag ]]"
memory: 1Gi
[[- if .Data ]]
storage:
  size: 10Gi
[[- end ]]
