storage:
  size: 10Gi
memory: 2Gi
image:
  repository: quay.io/jupyter/base-notebook
  tag: "lab-4.6.4"
