# Each object here is also sent to an API server.
pass:
- case: Secrets with the keys of their type
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: a}, type: kubernetes.io/tls, data: {tls.crt: ""}, stringData: {tls.key: ""}}
  - {apiVersion: v1, kind: Secret, metadata: {name: b}, type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: "{}"}}
  - {apiVersion: v1, kind: Secret, metadata: {name: c}, type: kubernetes.io/dockerconfigjson, data: {.dockerconfigjson: e30=}}
  - {apiVersion: v1, kind: Secret, metadata: {name: d}, type: kubernetes.io/basic-auth, stringData: {username: ""}}
  - {apiVersion: v1, kind: Secret, metadata: {name: e}, type: kubernetes.io/basic-auth, stringData: {password: x}}
  - {apiVersion: v1, kind: Secret, metadata: {name: f}, type: kubernetes.io/ssh-auth, data: {ssh-privatekey: ""}, stringData: {ssh-privatekey: x}}
  - {apiVersion: v1, kind: Secret, metadata: {name: g}}
- case: Services
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80, targetPort: 0}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: b}, spec: {clusterIP: None}}
  - {apiVersion: v1, kind: Service, metadata: {name: c}, spec: {ports: [{name: t, port: 53, targetPort: ""}, {name: u, port: 53, protocol: UDP, targetPort: dns}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: d}, spec: {sessionAffinity: ClientIP, ports: [{port: 80}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: e}, spec: {sessionAffinity: None, sessionAffinityConfig: {clientIP: {timeoutSeconds: 0}}, ports: [{port: 80}]}}
- case: claims
  objects:
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 0.5Gi}}}}
- case: minimal workloads
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a, x: z}}, spec: {containers: [{name: c, image: x}]}}}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: b}, spec: {selector: {matchLabels: {zaentrum.io/component: b, zaentrum.io/addon: app}}, template: {spec: {containers: [{name: c, image: x}]}}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: x}]}}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: b}, spec: {completionMode: Indexed, backoffLimitPerIndex: 1, maxFailedIndexes: 1, template: {spec: {restartPolicy: Never, containers: [{name: c, image: x}]}}}}
- case: containers
  container:
    image: x
    env: [{name: "a.b-c", value: ""}, {name: A, value: "", valueFrom: {fieldRef: {fieldPath: "metadata.annotations['example.org/X']"}}}, {name: B, valueFrom: {resourceFieldRef: {resource: requests.hugepages-2Mi, divisor: 1Mi}}}]
    resources: {limits: {cpu: 0.5, hugepages-2Mi: 4Mi, example.org/gpu: 1}, requests: {cpu: 500m}}
    ports: [{containerPort: 53}, {containerPort: 53, protocol: UDP}]
- case: pods
  pod:
    terminationGracePeriodSeconds: 0
    dnsConfig: {searches: [a_b.example., .]}
    tolerations: [{key: a, operator: Exists, effect: ""}, {key: b, tolerationSeconds: 1, effect: NoExecute}]
    volumes: [{name: v, projected: {}}, {name: w, emptyDir: {medium: HugePages}}]
fail:
- case: no spec
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}}
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {}}
  want:
  - "Service/a: missing (spec)"
  - "PersistentVolumeClaim/a: missing (spec)"
  - "Deployment/a: missing (spec)"
  - "Job/a: missing (spec.template)"
  - "Job/a: must be Never or OnFailure in a Job (spec.template.spec.restartPolicy)"
- case: invalid labels and annotations
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {"a b": x, app: "x y", example.org/: x}, annotations: {"a b": x}}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: b, labels: {app: this-value-is-longer-than-the-sixty-three-characters-which-a-label-takes}}}
  want:
  - "ConfigMap/a: the key must be a name such as example or example.org/name (metadata.annotations[a b])"
  - "ConfigMap/a: the key must be a name such as example or example.org/name (metadata.labels[a b])"
  - "ConfigMap/a: must be at most 63 letters, digits, -, _ and ., starting and ending with a letter or digit (metadata.labels.app)"
  - "ConfigMap/a: the key must be a name such as example or example.org/name (metadata.labels[example.org/])"
  - "ConfigMap/b: must be at most 63 letters, digits, -, _ and ., starting and ending with a letter or digit (metadata.labels.app)"
- case: keys of ConfigMaps and Secrets
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a/b: x, both: x, ..: x}, binaryData: {both: eA==, "x y": ""}}
  - {apiVersion: v1, kind: Secret, metadata: {name: a}, data: {a/b: eA==}, stringData: {a b: x}}
  want:
  - "ConfigMap/a: the key must be letters, digits, -, _ and . (binaryData[x y])"
  - "ConfigMap/a: the key must be letters, digits, -, _ and . (data[..])"
  - "ConfigMap/a: the key must be letters, digits, -, _ and . (data[a/b])"
  - "ConfigMap/a: the key is also in data (binaryData.both)"
  - "Secret/a: the key must be letters, digits, -, _ and . (data[a/b])"
  - "Secret/a: the key must be letters, digits, -, _ and . (stringData[a b])"
- case: Secrets without the keys of their type
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: a}, type: kubernetes.io/tls, data: {tls.crt: eA==}}
  - {apiVersion: v1, kind: Secret, metadata: {name: b}, type: kubernetes.io/tls, stringData: {tls.pem: x}}
  - {apiVersion: v1, kind: Secret, metadata: {name: c}, type: kubernetes.io/dockerconfigjson, stringData: {config.json: "{}"}}
  - {apiVersion: v1, kind: Secret, metadata: {name: d}, type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: "user:password"}}
  - {apiVersion: v1, kind: Secret, metadata: {name: e}, type: kubernetes.io/dockerconfigjson, data: {.dockerconfigjson: W10=}}
  - {apiVersion: v1, kind: Secret, metadata: {name: f}, type: kubernetes.io/basic-auth, stringData: {user: x}}
  - {apiVersion: v1, kind: Secret, metadata: {name: g}, type: kubernetes.io/ssh-auth, stringData: {ssh-privatekey: ""}}
  want:
  - "Secret/a: required for this Secret type (data[tls.key])"
  - "Secret/b: required for this Secret type (data[tls.crt])"
  - "Secret/b: required for this Secret type (data[tls.key])"
  - "Secret/c: required for this Secret type (data[.dockerconfigjson])"
  - "Secret/d: must be a JSON object (stringData[.dockerconfigjson])"
  - "Secret/e: must be a JSON object (data[.dockerconfigjson])"
  - "Secret/f: required for this Secret type (data.username)"
  - "Secret/g: must not be empty for this Secret type (data[ssh-privatekey])"
- case: ports of Services
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {selector: {app: "x y"}}}
  - {apiVersion: v1, kind: Service, metadata: {name: b}, spec: {ports: [{port: 80}, {port: 81}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: c}, spec: {ports: [{name: a, port: 80}, {name: a, port: 81}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: d}, spec: {ports: [{name: a_b, port: 0, targetPort: 70000, protocol: HTTP, nodePort: 30000}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: e}, spec: {ports: [{port: 80, targetPort: a-name-that-is-too-long}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: f}, spec: {ports: [{port: 80}], externalTrafficPolicy: Local, allocateLoadBalancerNodePorts: true}}
  - {apiVersion: v1, kind: Service, metadata: {name: g}, spec: {ports: [{port: 80}], sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 0}}}}
  - {apiVersion: v1, kind: Service, metadata: {name: h}, spec: {ports: [{port: 80}], ipFamilies: [IPv4, IPv4], internalTrafficPolicy: "", trafficDistribution: Near}}
  want:
  - "Service/a: must be at most 63 letters, digits, -, _ and ., starting and ending with a letter or digit (spec.selector.app)"
  - "Service/a: missing (spec.ports)"
  - "Service/b: required when there are multiple ports (spec.ports[0].name)"
  - "Service/b: required when there are multiple ports (spec.ports[1].name)"
  - "Service/c: duplicate port name (spec.ports[1].name)"
  - "Service/d: must be at most 63 lowercase letters, digits and - (spec.ports[0].name)"
  - "Service/d: must be 1 to 65535 (spec.ports[0].port)"
  - "Service/d: must be TCP, UDP or SCTP (spec.ports[0].protocol)"
  - "Service/d: must be 1 to 65535 (spec.ports[0].targetPort)"
  - "Service/d: not valid for a ClusterIP Service (spec.ports[0].nodePort)"
  - "Service/e: must be a number from 1 to 65535, or the name of a port (spec.ports[0].targetPort)"
  - "Service/f: not valid for a ClusterIP Service (spec.externalTrafficPolicy)"
  - "Service/f: not valid for a ClusterIP Service (spec.allocateLoadBalancerNodePorts)"
  - "Service/g: must be 1 to 86400 (spec.sessionAffinityConfig.clientIP.timeoutSeconds)"
  - "Service/h: must not be empty: set a value or omit the field (spec.internalTrafficPolicy)"
  - "Service/h: must be PreferClose, PreferSameZone or PreferSameNode (spec.trafficDistribution)"
  - "Service/h: duplicate IP family (spec.ipFamilies[1])"
  also: {service-selects-own-pods: ["Service/a: selects none of the chart's pods (spec.selector)"]}
- case: claims
  objects:
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {}}
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: b}, spec: {accessModes: [ReadWriteOnce, ReadWriteOncePod], resources: {requests: {storage: 0}}}}
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, spec: {accessModes: [RWO], resources: {requests: {storage: -1Gi}}, storageClassName: "Fast One", volumeMode: block}}
  want:
  - "PersistentVolumeClaim/a: missing (spec.accessModes)"
  - "PersistentVolumeClaim/a: missing (spec.resources.requests.storage)"
  - "PersistentVolumeClaim/b: must be greater than 0 (spec.resources.requests.storage)"
  - "PersistentVolumeClaim/b: ReadWriteOncePod cannot be combined with other modes (spec.accessModes)"
  - "PersistentVolumeClaim/c: must be ReadWriteOnce, ReadOnlyMany, ReadWriteMany or ReadWriteOncePod (spec.accessModes[0])"
  - "PersistentVolumeClaim/c: must consist of lowercase letters, digits, - and . (spec.storageClassName)"
  - "PersistentVolumeClaim/c: must be Filesystem or Block (spec.volumeMode)"
  - "PersistentVolumeClaim/c: must be greater than 0 (spec.resources.requests.storage)"
- case: Deployments
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {template: {spec: {containers: [{name: c, image: x}]}}}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: b}, spec: {selector: {}, template: {spec: {containers: [{name: c, image: x}]}}}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: c}, spec: {selector: {matchLabels: {app: c}}, template: {metadata: {labels: {app: d}}, spec: {containers: [{name: c, image: x}]}}}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {selector: {matchExpressions: [{key: app, operator: Exists, values: [x]}, {key: app, operator: In}]}, template: {metadata: {labels: {app: d}}, spec: {containers: []}}}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: e}, spec: {replicas: -1, minReadySeconds: 600, strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}, selector: {matchLabels: {app: e}}, template: {metadata: {labels: {app: e}}, spec: {restartPolicy: OnFailure, activeDeadlineSeconds: 5, containers: [{name: c, image: x}]}}}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: f}, spec: {strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 0%}}, selector: {matchLabels: {app: f}}, template: {metadata: {labels: {app: f}}, spec: {containers: [{name: c, image: x}]}}}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: g}, spec: {strategy: {type: Rolling, rollingUpdate: {maxUnavailable: 101%, maxSurge: many}}, selector: {matchLabels: {app: g}}, template: {metadata: {labels: {app: g}}, spec: {containers: [{name: c, image: x}]}}}}
  want:
  - "Deployment/a: missing (spec.selector)"
  - "Deployment/b: selects nothing (spec.selector)"
  - "Deployment/c: does not match the pod template's labels (spec.selector)"
  - "Deployment/d: Exists and DoesNotExist take no values (spec.selector.matchExpressions[0].values)"
  - "Deployment/d: required for In and NotIn (spec.selector.matchExpressions[1].values)"
  - "Deployment/d: missing (spec.template.spec.containers)"
  - "Deployment/e: requires type: RollingUpdate (spec.strategy.rollingUpdate)"
  - "Deployment/e: must not be negative (spec.replicas)"
  - "Deployment/e: must be Always in a Deployment (spec.template.spec.restartPolicy)"
  - "Deployment/e: not valid in a Deployment (spec.template.spec.activeDeadlineSeconds)"
  - "Deployment/e: must be greater than minReadySeconds (spec.progressDeadlineSeconds)"
  - "Deployment/f: must not be 0 when maxSurge is 0 (spec.strategy.rollingUpdate.maxUnavailable)"
  - "Deployment/g: must be a number or a percentage (spec.strategy.rollingUpdate.maxSurge)"
  - "Deployment/g: must be Recreate or RollingUpdate (spec.strategy.type)"
  - "Deployment/g: must be at most 100% (spec.strategy.rollingUpdate.maxUnavailable)"
- case: Jobs
  objects:
  - {apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {template: {spec: {containers: [{name: c, image: x}]}}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: b}, spec: {backoffLimit: -1, maxFailedIndexes: 1, template: {spec: {restartPolicy: Always, containers: [{name: c, image: x}]}}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: c}, spec: {completionMode: Indexed, parallelism: 2, template: {spec: {restartPolicy: Never, containers: [{name: c, image: x}]}}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: d}, spec: {podReplacementPolicy: TerminatingOrFailed, podFailurePolicy: {rules: [{action: Stop, onExitCodes: {containerName: d, operator: In, values: [4, 4, 0]}}, {action: Count}]}, template: {spec: {restartPolicy: OnFailure, containers: [{name: c, image: x}]}}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: e}, spec: {completionMode: Indexed, completions: 1, parallelism: 100001, maxFailedIndexes: 2, successPolicy: {rules: [{}, {succeededCount: 2}]}, template: {spec: {restartPolicy: Never, containers: [{name: c, image: x}]}}}}
  want:
  - "Job/a: must be Never or OnFailure in a Job (spec.template.spec.restartPolicy)"
  - "Job/b: must not be negative (spec.backoffLimit)"
  - "Job/b: must be Never or OnFailure in a Job (spec.template.spec.restartPolicy)"
  - "Job/b: requires completionMode: Indexed (spec.maxFailedIndexes)"
  - "Job/c: required when an indexed Job sets parallelism (spec.completions)"
  - "Job/d: must be greater than the previous value (spec.podFailurePolicy.rules[0].onExitCodes.values[1])"
  - "Job/d: must not be 0 with operator In (spec.podFailurePolicy.rules[0].onExitCodes.values[2])"
  - "Job/d: must be greater than the previous value (spec.podFailurePolicy.rules[0].onExitCodes.values[2])"
  - "Job/d: must be FailJob, FailIndex, Ignore or Count (spec.podFailurePolicy.rules[0].action)"
  - "Job/d: must have exactly one of onExitCodes and onPodConditions (spec.podFailurePolicy.rules[1])"
  - "Job/d: must be Never when podFailurePolicy is set (spec.template.spec.restartPolicy)"
  - "Job/d: must be Failed when podFailurePolicy is set (spec.podReplacementPolicy)"
  - "Job/d: no container with this name in the pod (spec.podFailurePolicy.rules[0].onExitCodes.containerName)"
  - "Job/e: must be at most 100000 in an indexed Job (spec.parallelism)"
  - "Job/e: must not exceed spec.completions (spec.maxFailedIndexes)"
  - "Job/e: required when maxFailedIndexes is set (spec.backoffLimitPerIndex)"
  - "Job/e: must have succeededCount or succeededIndexes (spec.successPolicy.rules[0])"
  - "Job/e: must not exceed spec.completions (spec.successPolicy.rules[1].succeededCount)"
- case: a container's name, image and ports
  container:
    image: ""
    imagePullPolicy: always
    ports: [{containerPort: 0, name: UPPER}, {containerPort: 1, name: http, protocol: tcp}, {containerPort: 2, name: http}]
    volumeMounts: [{name: none, mountPath: ""}, {name: none, mountPath: /a, subPath: ../b, subPathExpr: /c, mountPropagation: Bidirectional}]
    volumeDevices: [{name: none, devicePath: /a/../b}]
  want:
  - "must be 1 to 65535 (@.ports[0].containerPort)"
  - "must be at most 15 lowercase letters, digits and -, including a letter (@.ports[0].name)"
  - "must be TCP, UDP or SCTP (@.ports[1].protocol)"
  - "must not contain .. (@.volumeDevices[0].devicePath)"
  - "missing (@.volumeMounts[0].mountPath)"
  - "must be None or HostToContainer (@.volumeMounts[1].mountPropagation)"
  - "must be a relative path without .. (@.volumeMounts[1].subPath)"
  - "must be a relative path without .. (@.volumeMounts[1].subPathExpr)"
  - "cannot be combined with subPath (@.volumeMounts[1].subPathExpr)"
  - "missing (@.image)"
  - "must be Always, IfNotPresent or Never (@.imagePullPolicy)"
  - "duplicate port name (@.ports[2].name)"
  - "no volume with this name in the pod (@.volumeMounts[0].name)"
  - "no volume with this name in the pod (@.volumeMounts[1].name)"
  - "no volume with this name in the pod (@.volumeDevices[0].name)"
- case: a container's environment
  container:
    image: x
    env:
    - {name: "A=B"}
    - {value: x}
    - {name: C, value: x, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    - {name: D, valueFrom: {}}
    - {name: E, valueFrom: {fieldRef: {fieldPath: spec.containers}}}
    - {name: F, valueFrom: {resourceFieldRef: {resource: limits.disk}}}
    - {name: G, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1Mi}}}
    envFrom: [{prefix: x}, {prefix: "x=", configMapRef: {name: own}}]
  want:
  - "must be printable ASCII characters other than = (@.env[0].name)"
  - "missing (@.env[1].name)"
  - "cannot be combined with value (@.env[2].valueFrom)"
  - "must have exactly one of fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef and fileKeyRef (@.env[3].valueFrom)"
  - "must be limits or requests of cpu, memory, ephemeral-storage or huge pages (@.env[5].valueFrom.resourceFieldRef.resource)"
  - "must be a unit such as 1m (@.env[6].valueFrom.resourceFieldRef.divisor)"
  - "must have exactly one of secretRef and configMapRef (@.envFrom[0])"
  - "must be printable ASCII characters other than = (@.envFrom[1].prefix)"
  - "unsupported downward API field (@.env[4].valueFrom.fieldRef.fieldPath)"
  also: {own-config-maps: ["ConfigMap own is not rendered by the chart (@.envFrom[1].configMapRef.name)"]}
- case: a container's resources
  container:
    image: x
    resources:
      limits: {cpu: 1, memory: -1, gpu: 1, example.org/gpu: 2}
      requests: {cpu: 1500m, example.org/gpu: 1, example.org/other: 1}
      claims: [{name: gpu}]
    resizePolicy: [{resourceName: disk}]
  want:
  - "must be cpu or memory (@.resizePolicy[0].resourceName)"
  - "missing (@.resizePolicy[0].restartPolicy)"
  - "requires resourceClaims, which are not allowed (@.resources.claims)"
  - "unknown resource: use cpu, memory, ephemeral-storage or a name such as example.org/device (@.resources.limits.gpu)"
  - "must not be negative (@.resources.limits.memory)"
  - "the request is higher than the limit; raise the limit (@.resources.requests.cpu)"
  - "must be the same as the limit (@.resources.requests[example.org/gpu])"
  - "required for this resource, and must equal the request (@.resources.limits[example.org/other])"
- case: probes and hooks
  pod:
    terminationGracePeriodSeconds: 5
    initContainers: [{name: app, image: x, livenessProbe: {exec: {command: [a]}}}]
    containers:
    - name: app
      image: x
      livenessProbe: {httpGet: {port: 80}, tcpSocket: {port: 80}, successThreshold: 2}
      readinessProbe: {httpGet: {port: HTTP, scheme: http, httpHeaders: [{name: "a b", value: x}]}, terminationGracePeriodSeconds: 1, periodSeconds: -1}
      startupProbe: {}
      lifecycle: {preStop: {sleep: {seconds: 6}}, postStart: {exec: {command: []}}, stopSignal: SIGTERM}
  want:
  - "missing (@.containers[0].lifecycle.postStart.exec.command)"
  - "must have exactly one of exec, httpGet, tcpSocket and grpc (@.containers[0].livenessProbe)"
  - "must be a valid HTTP header name (@.containers[0].readinessProbe.httpGet.httpHeaders[0].name)"
  - "must be a number from 1 to 65535, or the name of a port (@.containers[0].readinessProbe.httpGet.port)"
  - "must be HTTP or HTTPS (@.containers[0].readinessProbe.httpGet.scheme)"
  - "must not be negative (@.containers[0].readinessProbe.periodSeconds)"
  - "must have exactly one of exec, httpGet, tcpSocket and grpc (@.containers[0].startupProbe)"
  - "must be 1 in liveness and startup probes (@.containers[0].livenessProbe.successThreshold)"
  - "not valid in a readinessProbe (@.containers[0].readinessProbe.terminationGracePeriodSeconds)"
  - "must be at most terminationGracePeriodSeconds, which is 30 by default (@.containers[0].lifecycle.preStop.sleep.seconds)"
  - "requires os.name (@.containers[0].lifecycle.stopSignal)"
  - "duplicate container name (@.initContainers[0].name)"
  - "requires restartPolicy: Always in an init container (@.initContainers[0].livenessProbe)"
- case: volumes
  pod:
    volumes:
    - {name: A, emptyDir: {sizeLimit: -1}}
    - {name: b, configMap: {name: x, defaultMode: 777, items: [{key: a, path: ../x}, {path: /x, mode: 644}]}}
    - {name: c, downwardAPI: {items: [{path: /a}, {path: b, fieldRef: {fieldPath: spec.nodeName}}, {path: c, resourceFieldRef: {resource: limits.cpu}}]}}
    - {name: e, projected: {sources: [{clusterTrustBundle: {path: ../x}}, {clusterTrustBundle: {path: x, name: "a:B"}}, {clusterTrustBundle: {path: z, name: "a:b"}}]}}
    - {name: d, projected: {sources: [{serviceAccountToken: {expirationSeconds: 60}}, {serviceAccountToken: {path: ..x}},  {secret: {name: x, items: [{key: a, path: a}]}}, {configMap: {name: x, items: [{key: a, path: a}]}}]}}
  want:
  - "must not be negative (@.volumes[0].emptyDir.sizeLimit)"
  - "must be at most 63 lowercase letters, digits and - (@.volumes[0].name)"
  - "must be a relative path that does not start with .. or contain a .. segment (@.volumes[1].configMap.items[0].path)"
  - "missing (@.volumes[1].configMap.items[1].key)"
  - "must be 0 to 511 (@.volumes[1].configMap.items[1].mode)"
  - "must be a relative path that does not start with .. or contain a .. segment (@.volumes[1].configMap.items[1].path)"
  - "must be 0 to 511 (@.volumes[1].configMap.defaultMode)"
  - "must be a relative path that does not start with .. or contain a .. segment (@.volumes[2].downwardAPI.items[0].path)"
  - "must have exactly one of fieldRef and resourceFieldRef (@.volumes[2].downwardAPI.items[0])"
  - "unsupported downward API field (@.volumes[2].downwardAPI.items[1].fieldRef.fieldPath)"
  - "missing (@.volumes[2].downwardAPI.items[2].resourceFieldRef.containerName)"
  - "must be a relative path that does not start with .. or contain a .. segment (@.volumes[3].projected.sources[0].clusterTrustBundle.path)"
  - "must have exactly one of name and signerName (@.volumes[3].projected.sources[0].clusterTrustBundle)"
  - "must be the name of a ClusterTrustBundle (@.volumes[3].projected.sources[1].clusterTrustBundle.name)"
  - "must be 600 to 4294967296 (@.volumes[4].projected.sources[0].serviceAccountToken.expirationSeconds)"
  - "missing (@.volumes[4].projected.sources[0].serviceAccountToken.path)"
  - "must be a relative path that does not start with .. or contain a .. segment (@.volumes[4].projected.sources[1].serviceAccountToken.path)"
  - "duplicate file path (@.volumes[4].projected.sources[3].configMap.items[0].path)"
  also: {own-config-maps: ["ConfigMap x is not rendered by the chart (@.volumes[1].configMap.name)", "ConfigMap x is not rendered by the chart (@.volumes[4].projected.sources[3].configMap.name)"], own-secrets: ["Secret x is not rendered by the chart (@.volumes[4].projected.sources[2].secret.name)"]}
- case: other pod fields
  pod:
    dnsPolicy: None
    hostname: A
    hostAliases: [{ip: localhost, hostnames: ["*"]}]
    os: {}
    nodeSelector: {a: "b c"}
    priorityClassName: ""
    readinessGates: [{}]
    tolerations: [{key: a, operator: Exists, value: b}, {key: c, tolerationSeconds: 5}, {key: d, operator: In, effect: Never}]
    topologySpreadConstraints: [{maxSkew: 0, minDomains: 1, whenUnsatisfiable: ScheduleAnyway}]
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Gt, values: ["1", "2"]}]}]}
        preferredDuringSchedulingIgnoredDuringExecution: [{weight: 101, preference: {matchExpressions: [{operator: in}]}}]
      podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: app}}}]}
    securityContext: {runAsGroup: -1, fsGroupChangePolicy: "", seccompProfile: {type: Localhost, localhostProfile: /x}, appArmorProfile: {type: RuntimeDefault, localhostProfile: x}}
  want:
  - "missing (@.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].preference.matchExpressions[0].key)"
  - "must be In, NotIn, Exists, DoesNotExist, Gt or Lt (@.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].preference.matchExpressions[0].operator)"
  - "must be 1 to 100 (@.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight)"
  - "Gt and Lt require exactly one value (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values)"
  - "missing (@.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey)"
  - "must consist of lowercase letters, digits, - and . (@.hostAliases[0].hostnames[0])"
  - "must be an IP address (@.hostAliases[0].ip)"
  - "missing (@.os.name)"
  - "missing (@.readinessGates[0].conditionType)"
  - "requires type: Localhost (@.securityContext.appArmorProfile.localhostProfile)"
  - "must be a relative path without .. (@.securityContext.seccompProfile.localhostProfile)"
  - "must not be empty: set a value or omit the field (@.securityContext.fsGroupChangePolicy)"
  - "must be 0 to 2147483647 (@.securityContext.runAsGroup)"
  - "cannot be combined with operator: Exists (@.tolerations[0].value)"
  - "requires effect: NoExecute (@.tolerations[1].tolerationSeconds)"
  - "must be NoSchedule, PreferNoSchedule or NoExecute (@.tolerations[2].effect)"
  - "must be Exists, Equal, Lt or Gt (@.tolerations[2].operator)"
  - "must be at least 1 (@.topologySpreadConstraints[0].maxSkew)"
  - "missing (@.topologySpreadConstraints[0].topologyKey)"
  - "requires whenUnsatisfiable: DoNotSchedule (@.topologySpreadConstraints[0].minDomains)"
  - "must be at most 63 lowercase letters, digits and - (@.hostname)"
  - "must be at most 63 letters, digits, -, _ and ., starting and ending with a letter or digit (@.nodeSelector.a)"
  - "required when dnsPolicy is None (@.dnsConfig.nameservers)"
