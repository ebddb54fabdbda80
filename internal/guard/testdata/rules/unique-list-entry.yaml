pass:
- case: different entries
  container:
    env: [{name: A, value: x}, {name: B, value: x}, {name: a}]
    ports: [{containerPort: 53, protocol: TCP}, {containerPort: 53, protocol: UDP}]
- case: one port number over TCP and UDP
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{name: t, port: 53}, {name: u, port: 53, protocol: UDP}]}}
- case: a pull secret twice, of which the operator drops one
  facts: {imagePullSecrets: [regcred]}
  pod: {imagePullSecrets: [{name: regcred}, {name: regcred}]}
  objects:
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: a}, imagePullSecrets: [{name: regcred}, {name: regcred}]}
fail:
- case: in a container
  container:
    env: [{name: A, value: x}, {name: B}, {name: A, value: z}]
    ports: [{containerPort: 53}, {containerPort: 53, protocol: TCP, name: again}]
    volumeMounts: [{name: v, mountPath: /a}, {name: w, mountPath: /a}]
    volumeDevices: [{name: v, devicePath: /dev/a}, {name: w, devicePath: /dev/a}]
    resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}, {resourceName: cpu, restartPolicy: RestartContainer}]
  want:
  - "duplicate name (@.env[2])"
  - "duplicate containerPort and protocol (@.ports[1])"
  - "duplicate mountPath (@.volumeMounts[1])"
  - "duplicate devicePath (@.volumeDevices[1])"
  - "duplicate resourceName (@.resizePolicy[1])"
- case: in a pod
  pod:
    volumes: [{name: a}, {name: a}]
    hostAliases: [{ip: 10.0.0.1}, {ip: 10.0.0.1}]
    topologySpreadConstraints:
    - {topologyKey: zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1}
    - {topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, maxSkew: 1}
    - {topologyKey: zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 2}
  want:
  - "duplicate name (@.volumes[1])"
  - "duplicate ip (@.hostAliases[1])"
  - "duplicate topologyKey and whenUnsatisfiable (@.topologySpreadConstraints[2])"
- case: in lists that are rarely used
  pod:
    resourceClaims: [{name: a, resourceClaimName: x}, {name: a, resourceClaimName: z}]
    schedulingGates: [{name: example.org/a}, {name: example.org/a}]
    evictionResponders: [{name: example.org/a, priority: 1}, {name: example.org/a, priority: 2}]
  want:
  - "duplicate name (@.resourceClaims[1])"
  - "duplicate name (@.schedulingGates[1])"
  - "duplicate name (@.evictionResponders[1])"
  also: {no-device-claims: ["resourceClaims not allowed (@.resourceClaims)"]}
- case: containers
  pod: {containers: [{name: a}, {name: a}], initContainers: [{name: b}, {name: b}]}
  want: ["duplicate name (@.initContainers[1])", "duplicate name (@.containers[1])"]
- case: in a Service and a ServiceAccount
  facts: {imagePullSecrets: [regcred]}
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80}, {port: 80, name: b}]}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: a}, secrets: [{name: regcred}, {name: regcred}]}
  want: ["Service/a: duplicate port and protocol (spec.ports[1])", "ServiceAccount/a: duplicate name (secrets[1])"]
