apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: {kubeconfig: "{{.Kubeconfig}}"}
mode: iptables
clusterCIDR: {{.ClusterCIDR}}
oomScoreAdj: 0
# Zeros keep it from changing the host's limits.
conntrack: {maxPerCore: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
