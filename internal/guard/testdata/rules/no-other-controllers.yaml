pass:
- case: other labels and annotations
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, annotations: {example.org/note: x, pv.kubernetes.io/note: x}}}
- case: a restart when its content changes, metrics, dashboards
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {grafana_dashboard: "1"}}}
  template: {annotations: {reloader.stakater.com/auto: "true", prometheus.io/scrape: "true", checksum/config: abc, cluster-autoscaler.kubernetes.io/safe-to-evict: "true"}}
- case: switched off
  template: {annotations: {sidecar.istio.io/inject: "false", linkerd.io/inject: disabled}}
- case: the cluster's own
  objects:
  - {apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {managedBy: kubernetes.io/job-controller, template: {spec: {restartPolicy: Never, containers: [{name: c, image: x}]}}}}
- case: ordinary PVC metadata
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: a
      labels: {app: a, app.kubernetes.io/name: a}
      annotations: {note: x, helm.sh/chart: a, volume.beta.kubernetes.io/storage-class: fast}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
fail:
- case: storage driver annotations
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: a, annotations: {trident.netapp.io/cloneFromPVC: x, nfs.io/storage-path: ../x, cdi.kubevirt.io/storage.clone.token: "false", snapshot.alpha.kubernetes.io/snapshot: x}, labels: {example.org/from: x}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  want:
  - "PersistentVolumeClaim/a: may clone or bind an existing volume, bypassing the guardrails (metadata.annotations[cdi.kubevirt.io/storage.clone.token])"
  - "PersistentVolumeClaim/a: may clone or bind an existing volume, bypassing the guardrails (metadata.annotations[nfs.io/storage-path])"
  - "PersistentVolumeClaim/a: may clone or bind an existing volume, bypassing the guardrails (metadata.annotations[snapshot.alpha.kubernetes.io/snapshot])"
  - "PersistentVolumeClaim/a: may clone or bind an existing volume, bypassing the guardrails (metadata.annotations[trident.netapp.io/cloneFromPVC])"
- case: a network by the name of false
  template: {annotations: {k8s.v1.cni.cncf.io/networks: "false", networking.gke.io/interfaces: "[]", seccomp-profile.kubernetes.cri-o.io: unconfined}}
  want:
  - "attaches pods to other networks or assigns their IPs, bypassing the guardrails (@.annotations[k8s.v1.cni.cncf.io/networks])"
  - "attaches pods to other networks or assigns their IPs, bypassing the guardrails (@.annotations[networking.gke.io/interfaces])"
  - "configures the container runtime, bypassing the guardrails (@.annotations[seccomp-profile.kubernetes.cri-o.io])"
- case: other images, other clusters, a proxy
  template: {labels: {app: app, istio.io/rev: canary}, annotations: {keel.sh/policy: all, skupper.io/proxy: tcp, operator.1password.io/item-path: x}}
  want:
  - "updates images outside the plan, bypassing the guardrails (@.annotations[keel.sh/policy])"
  - "imports Secrets from an external store, bypassing the guardrails (@.annotations[operator.1password.io/item-path])"
  - "exposes the addon to other clusters, bypassing the guardrails (@.annotations[skupper.io/proxy])"
  - "injects containers, volumes or variables into pods, bypassing the guardrails (@.labels[istio.io/rev])"
- case: a Job managed by another controller
  objects:
  - {apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {managedBy: kueue.x-k8s.io/multikueue, template: {spec: {restartPolicy: Never, containers: [{name: c, image: x}]}}}}
  want: ["Job/a: hands the Job to another controller, bypassing the guardrails (spec.managedBy)"]
- case: replication
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: a, annotations: {reflector.v1.k8s.emberstack.com/reflects: kube-system/admin}}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, annotations: {replicator.v1.mittwald.de/replicate-from: x/y}}}
  want:
  - "Secret/a: copies data between namespaces, bypassing the guardrails (metadata.annotations[reflector.v1.k8s.emberstack.com/reflects])"
  - "ConfigMap/a: copies data between namespaces, bypassing the guardrails (metadata.annotations[replicator.v1.mittwald.de/replicate-from])"
- case: a clone request
  objects:
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a, annotations: {k8s.io/CloneRequest: x/y}}}
  want: ["PersistentVolumeClaim/a: may clone or bind an existing volume, bypassing the guardrails (metadata.annotations[k8s.io/CloneRequest])"]
- case: external DNS
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a, annotations: {external-dns.alpha.kubernetes.io/hostname: example.org}}, spec: {ports: [{port: 80}]}}
  want: ["Service/a: publishes the Service, bypassing the guardrails (metadata.annotations[external-dns.alpha.kubernetes.io/hostname])"]
- case: more in pods
  template: {annotations: {sidecar.istio.io/userVolume: "[]"}}
  want: ["injects containers, volumes or variables into pods, bypassing the guardrails (@.annotations[sidecar.istio.io/userVolume])"]
- case: chosen addresses, devices of the node, sidecars
  template: {annotations: {cni.projectcalico.org/ipAddrs: "[]", cdi.k8s.io/gpu: x, mounts.nri.io/container.app: x, dapr.io/enabled: "true"}}
  want:
  - "configures the container runtime, bypassing the guardrails (@.annotations[cdi.k8s.io/gpu])"
  - "attaches pods to other networks or assigns their IPs, bypassing the guardrails (@.annotations[cni.projectcalico.org/ipAddrs])"
  - "injects containers, volumes or variables into pods, bypassing the guardrails (@.annotations[dapr.io/enabled])"
  - "configures the container runtime, bypassing the guardrails (@.annotations[mounts.nri.io/container.app])"
- case: Services for other networks and clusters
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a, annotations: {tailscale.com/expose: "true", service.cilium.io/global: "true"}, labels: {mirror.linkerd.io/exported: "true"}}, spec: {ports: [{port: 80}]}}
  want:
  - "Service/a: publishes the Service, bypassing the guardrails (metadata.annotations[service.cilium.io/global])"
  - "Service/a: publishes the Service, bypassing the guardrails (metadata.annotations[tailscale.com/expose])"
  - "Service/a: publishes the Service, bypassing the guardrails (metadata.labels[mirror.linkerd.io/exported])"
- case: an OAuth client
  objects:
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: a, annotations: {serviceaccounts.openshift.io/oauth-redirecturi.x: "https://example.org"}}}
  want: ["ServiceAccount/a: makes the ServiceAccount an OAuth client, bypassing the guardrails (metadata.annotations[serviceaccounts.openshift.io/oauth-redirecturi.x])"]
