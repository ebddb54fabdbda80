pass:
- case: set or unset
  pod: {os: {name: linux}, nodeSelector: {kubernetes.io/os: linux}}
- case: excluding other systems
  pod:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - {key: kubernetes.io/os, operator: In, values: [linux]}
            - {key: kubernetes.io/os, operator: NotIn, values: [windows]}
            - {key: node.kubernetes.io/windows-build, operator: DoesNotExist}
- case: no options
  pod: {securityContext: {windowsOptions: {}}}
fail:
- case: another system
  pod: {os: {name: windows}}
  want: ["only Linux pods are allowed (@.os.name)"]
- case: nodes of another system
  pod:
    nodeSelector: {beta.kubernetes.io/os: windows, node.kubernetes.io/windows-build: "10.0.17763"}
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - {key: kubernetes.io/os, operator: In, values: [windows]}
            - {key: node.kubernetes.io/windows-build, operator: Exists}
  want:
  - "only Linux pods are allowed (@.nodeSelector[beta.kubernetes.io/os])"
  - "only Linux pods are allowed (@.nodeSelector[node.kubernetes.io/windows-build])"
  - "only Linux pods are allowed (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0])"
  - "only Linux pods are allowed (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[1])"
- case: Windows options
  pod: {securityContext: {windowsOptions: {runAsUserName: ContainerAdministrator}}}
  want: ["windowsOptions not allowed (@.securityContext.windowsOptions)"]
- case: in a container
  container: {securityContext: {windowsOptions: {gmsaCredentialSpec: "{}", gmsaCredentialSpecName: x}}}
  want: ["windowsOptions not allowed (@.securityContext.windowsOptions)"]
