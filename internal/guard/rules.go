package guard

// Rules returns the guardrails in report order. IDs are permanent because scripts and flags refer to them.
func Rules() []Rule {
	var (
		chart    = []string{ChartKind}
		route    = []string{routeKind}
		services = []string{kindService}
		claims   = []string{kindClaim}
		pods     = []string{kindDeployment, kindJob}
	)
	return []Rule{
		// The chart.
		{
			ID: "chart-api-version", Title: "chart apiVersion is v2", Level: Refuse, Kinds: chart, chart: chartAPIVersion,
			Why: "Helm 2 charts have no type and declare dependencies in a separate file, so their Chart.yaml is incomplete.",
			Fix: "Set apiVersion: v2 in Chart.yaml.",
		},
		{
			ID: "chart-type", Title: "chart type is application", Level: Refuse, Kinds: chart, chart: chartType,
			Why: "A library chart renders no objects.",
			Fix: "Set type: application in Chart.yaml, or omit type.",
		},
		{
			ID: "chart-addon", Title: "chart is annotated as an addon", Level: Refuse, Kinds: chart, chart: chartAddon,
			Why: "Only charts written for the platform can be expected to follow its conventions.",
			Fix: `Annotate Chart.yaml with zaentrum.io/addon: "true", in quotes. To wrap a public chart, run zae addon init NAME --chart REF.`,
		},
		{
			ID: "chart-primary", Title: "chart names its primary Service", Level: Refuse, Kinds: chart, chart: chartPrimary,
			Why: "The proxy sends the addon's requests to this Service.",
			Fix: "Annotate Chart.yaml with zaentrum.io/primary: NAME.",
		},
		{
			ID: "no-crds", Title: "no CRDs", Level: Refuse, Kinds: chart, chart: chartCRDs,
			Why: "CustomResourceDefinitions affect the whole cluster.",
			Fix: "Remove the crds directory from the chart and its subcharts.",
		},
		{
			ID: "primary-service", Title: "chart renders its primary Service", Level: Refuse, Kinds: chart, chart: primaryService,
			Why: "The addon cannot be registered without the Service named by zaentrum.io/primary.",
			Fix: "Always render a Service with exactly that name. If the chart names it after the release, install the addon under that name.",
		},
		{
			ID: "declared-manifest", Title: "a declared manifest is valid", Level: Refuse, ZaeOnly: true, Kinds: chart, chart: declaredManifest,
			Why: "The addon could be installed, but not registered or opened.",
			Fix: "Set the annotation zaentrum.io/manifest to a JSON object of at most 64 KiB, in quotes. '{}' is enough for one tile.",
		},

		// The route.
		{
			ID: "valid-route", Title: "an isolated addon can be served", Level: Refuse, ZaeOnly: true, Kinds: route, chart: validRoute,
			Why: "An isolated addon needs a host of its own and a NetworkPolicy. It never falls back to the shared mode.",
			Fix: "Set a domain for applications, use a name whose host is not the portal's or the provider's, list valid peers, and give the primary Service a selector.",
		},
		{
			ID: "chart-restriction", Title: "a new addon keeps its chart's restriction", Level: Refuse, ZaeOnly: true, Kinds: route, chart: keptRestriction,
			Why: "A restriction that is misspelled, invalid or cannot be enforced would admit more people than the chart's author intends.",
			Fix: "Correct the annotation, or choose the access with --role, --access or spec.route. That needs a domain: zae install --set apps.domain=DOMAIN. Without one, only --mode shared is possible, which opens the addon's pages to anyone.",
		},
		{
			ID: "shared-origin", Title: "the addon cannot act as its users", Level: Warn, ZaeOnly: true, Kinds: route, chart: sharedOrigin,
			Why: "In the shared mode, an addon's pages run on the portal's origin and its pods receive tokens that zae's API accepts.",
			Fix: "Use the isolated mode, unless you trust the addon as much as an admin.",
		},

		// Objects of every kind.
		{
			ID: "allowed-kind", Title: "only allowed kinds", Level: Refuse, object: allowedKind,
			Why: "Other kinds, such as RBAC, Ingress and cluster-scoped objects, have effects outside the addon.",
			Fix: "Render only ServiceAccount, Secret, ConfigMap, PersistentVolumeClaim and Service (v1), Deployment (apps/v1) and Job (batch/v1). The addon's UI is reached through the portal proxy.",
		},
		{
			ID: "valid-name", Title: "fixed, valid object names", Level: Refuse, ZaeOnly: true, object: validName,
			Why: "The operator tracks objects by name, and the API server rejects invalid names.",
			Fix: "Use lowercase letters, digits and - (at most 63 characters for a workload), and remove generateName.",
		},
		{
			ID: "own-namespace", Title: "objects stay in the addon's namespace", Level: Refuse, object: ownNamespace,
			Why: "An addon may create objects only in the platform's namespace.",
			Fix: "Omit metadata.namespace, or set it to .Release.Namespace.",
		},
		{
			ID: "unique-object", Title: "no duplicate objects", Level: Refuse, object: uniqueObject,
			Why: "Two objects with the same kind and name would overwrite each other.",
			Fix: "Rename one of them, or render it once.",
		},
		{
			ID: "reserved-name", Title: "no reserved name prefix", Level: Refuse, object: reservedName,
			Why: "Names starting with zaentrum-addon- are reserved for addon values.",
			Fix: "Use a different prefix.",
		},
		{
			ID: "others-name", Title: "no well-known names", Level: Refuse, ZaeOnly: true, Allowable: true, object: noWellKnownName,
			Kinds: []string{kindServiceAccount, kindSecret, kindConfigMap, kindClaim, kindService},
			Why:   "Kubernetes, Helm and the platform look up certain names and labels and trust the objects they find.",
			Fix:   "Name the object after the addon, and remove labels that identify a Helm release record.",
		},
		{
			ID: "no-owner-references", Title: "no owner references", Level: Refuse, object: noOwnerReferences,
			Why: "The ZaentrumAddon must own every rendered object so that removing the addon deletes it.",
			Fix: "Remove metadata.ownerReferences.",
		},
		{
			ID: "no-finalizers", Title: "no finalizers", Level: Refuse, ZaeOnly: true, Allowable: true, object: noFinalizers,
			Why: "A finalizer that no controller removes blocks deletion of the object and of the namespace.",
			Fix: "Remove metadata.finalizers from objects and pod templates. A PVC may keep kubernetes.io/pvc-protection.",
		},
		{
			ID: "no-other-controllers", Title: "no triggers for other controllers", Level: Refuse, ZaeOnly: true, Allowable: true, object: noControllerTriggers,
			Why: "Sidecar injectors, replicators and storage drivers act on annotations and labels after the guardrails have run, with permissions the addon does not have.",
			Fix: "Remove the annotation or label. Opting out of injection with \"false\" or \"disabled\" is allowed.",
		},
		{
			ID: "no-service-account-annotation", Title: "no service account token annotations", Level: Refuse, object: noServiceAccountAnnotation,
			Why: "The annotations kubernetes.io/service-account.name and .uid make Kubernetes write a service account token into a Secret.",
			Fix: "Remove the annotation. To mount the pod's own token, set automountServiceAccountToken: true.",
		},
		{
			ID: "no-server-metadata", Title: "no server-managed metadata", Level: Refuse, ZaeOnly: true, object: noServerMetadata,
			Why: "uid, resourceVersion, managedFields and the deletion fields describe a live object and cannot be applied.",
			Fix: "Remove them from metadata; they usually come from an exported object.",
		},
		{
			ID: "wrong-type", Title: "fields have the correct type", Level: Refuse, ZaeOnly: true, object: wrongType,
			Why: "A value of the wrong type cannot be checked, and the API server rejects or misreads it.",
			Fix: "Quote strings that look like numbers or booleans, including labels and annotations. On the command line, use --set-string. Do not quote numbers and booleans.",
		},
		{
			ID: "unknown-field", Title: "no unknown fields", Level: Refuse, ZaeOnly: true, object: unknownField,
			Why: "The guardrails cannot check an unknown field, and a misspelled field has no effect.",
			Fix: "Correct the field name, or remove the field if it is newer than this version of zae.",
		},
		{
			ID: "unique-list-entry", Title: "no duplicate list entries", Level: Refuse, ZaeOnly: true, object: uniqueListEntry,
			Kinds: []string{kindServiceAccount, kindService, kindDeployment, kindJob},
			Why:   "Server-side apply identifies ports, volumes and similar entries by key and rejects duplicates.",
			Fix:   "Render each entry once.",
		},
		{
			ID: "valid-object", Title: "objects pass API validation", Level: Refuse, ZaeOnly: true, Allowable: true, object: validObject,
			Why: "The API server rejects an object with a missing field, an invalid value or conflicting fields.",
			Fix: "Correct the reported field.",
		},
		{
			ID: "server-set-field", Title: "no server-populated fields", Level: Warn, ZaeOnly: true, object: serverSetField,
			Why: "The API server overwrites or ignores these fields.",
			Fix: "Remove status, generation, creationTimestamp and selfLink; they usually come from an exported object.",
		},
		{
			ID: "reserved-label", Title: "no operator-managed labels or annotations", Level: Warn, ZaeOnly: true, object: reservedLabel,
			Why: "The operator overwrites zaentrum.io/ labels and its own annotations.",
			Fix: "Remove them from the templates.",
		},
		{
			ID: "vpn-label", Title: "VPN pods need a platform with a VPN", Level: Refuse, Kinds: pods, object: vpnLabel,
			Why: "A pod that expects a VPN would otherwise connect to the internet directly.",
			Fix: `Label the pod template with zaentrum.io/vpn: "true", in quotes, and set spec.vpn on the Zaentrum resource. If the VPN is optional, render the label only when .Values.zaentrum.vpn.proxy is set.`,
		},
		{
			ID: "delete-hook", Title: "no delete or rollback hooks", Level: Warn, ZaeOnly: true, object: deleteHook,
			Why: "Hooks are applied as ordinary objects, so a cleanup Job runs at install instead of at removal.",
			Fix: "Remove the hook, or disable it in the chart's values.",
		},
		{
			ID: "resource-policy-keep", Title: "no reliance on helm.sh/resource-policy", Level: Warn, ZaeOnly: true, object: resourcePolicyKeep,
			Why: "The annotation is ignored: the object is deleted when the addon is removed or the chart stops rendering it.",
			Fix: "Remove the annotation. To keep a volume's data, use a StorageClass with reclaimPolicy: Retain.",
		},

		// Secrets, Services, PVCs and ServiceAccounts.
		{
			ID: "secret-type", Title: "only allowed Secret types", Level: Refuse, Kinds: []string{kindSecret}, object: secretType,
			Why: "Kubernetes acts on some Secret types; for example, it writes a token into kubernetes.io/service-account-token.",
			Fix: "Use Opaque, kubernetes.io/tls, kubernetes.io/dockerconfigjson, kubernetes.io/basic-auth or kubernetes.io/ssh-auth.",
		},
		{
			ID: "service-type", Title: "only ClusterIP Services", Level: Refuse, Kinds: services, object: serviceType,
			Why: "Other types either expose the addon directly, bypassing the portal, or point outside the cluster.",
			Fix: "Set type: ClusterIP, or omit type.",
		},
		{
			ID: "no-external-address", Title: "no external addresses on Services", Level: Refuse, Kinds: services, object: noExternalAddress,
			Why: "An external address can intercept traffic meant for another destination.",
			Fix: "Remove externalIPs, externalName, loadBalancerIP, loadBalancerSourceRanges and loadBalancerClass.",
		},
		{
			ID: "no-cluster-address", Title: "no fixed cluster IP", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: services, object: noClusterAddress,
			Why: "A fixed IP may already be allocated, or may receive traffic meant for a deleted Service.",
			Fix: "Remove clusterIP and clusterIPs, or set clusterIP: None for a headless Service.",
		},
		{
			ID: "primary-port", Title: "primary Service exposes port 80", Level: Refuse, Kinds: services, object: primaryPort,
			Why: "The platform reaches the addon at http://<primary>.",
			Fix: "Add TCP port 80 to the Service named by zaentrum.io/primary, with any targetPort.",
		},
		{
			ID: "service-selects-own-pods", Title: "Services select the chart's pods", Level: Warn, ZaeOnly: true, Kinds: services, object: serviceSelectsOwnPods,
			Why: "A Service that selects none of the chart's pods has no endpoints or routes to unrelated pods.",
			Fix: "Use the labels of the pod template as the selector.",
		},
		{
			ID: "no-existing-volume", Title: "PVCs do not bind or clone existing volumes", Level: Refuse, Kinds: claims, object: noExistingVolume,
			Why: "An existing volume may hold another workload's data.",
			Fix: "Remove volumeName, dataSource and dataSourceRef. Omit storageClassName to use the default class; an empty string binds an existing volume.",
		},
		{
			ID: "claim-selector", Title: "no PVC selector", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: claims, object: claimSelector,
			Why: "A selector binds the PVC to an existing volume, which may hold another workload's data.",
			Fix: "Remove the selector so that a new volume is provisioned.",
		},
		{
			ID: "service-account-secrets", Title: "ServiceAccounts reference only the chart's Secrets", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: []string{kindServiceAccount}, object: serviceAccountSecrets,
			Why: "Pods can pull images with any Secret that their ServiceAccount references.",
			Fix: "Reference only Secrets that the chart renders or that zaentrum.imagePullSecrets lists.",
		},

		// Pods: host access and scheduling.
		{
			ID: "no-host-network", Title: "no host network", Level: Refuse, Kinds: pods, object: noHostNetwork,
			Why: "A pod on the host network can listen on the node and bypasses network policies.",
			Fix: "Remove hostNetwork.",
		},
		{
			ID: "no-host-pid", Title: "no host PID namespace", Level: Refuse, Kinds: pods, object: noHostPID,
			Why: "A pod that sees its node's processes can read their secrets.",
			Fix: "Remove hostPID. To share processes within the pod, use shareProcessNamespace.",
		},
		{
			ID: "no-host-ipc", Title: "no host IPC namespace", Level: Refuse, Kinds: pods, object: noHostIPC,
			Why: "A pod in the host IPC namespace can read the shared memory of other processes.",
			Fix: "Remove hostIPC.",
		},
		{
			ID: "no-host-port", Title: "no host ports", Level: Refuse, Kinds: pods, object: noHostPort,
			Why: "A host port exposes the pod on the node and bypasses the portal.",
			Fix: "Remove hostPort and use a Service.",
		},
		{
			ID: "no-node-name", Title: "no nodeName", Level: Refuse, Kinds: pods, object: noNodeName,
			Why: "nodeName bypasses the scheduler and taints, so the pod can run on any node.",
			Fix: "Remove nodeName and select nodes by purpose, with a label such as example.org/gpu.",
		},
		{
			ID: "no-hostname-selector", Title: "no node selection by host name", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: pods, object: noHostnameSelector,
			Why: "A pod that selects a node by name can place itself next to the control plane or a database.",
			Fix: "Select nodes by purpose, with a label such as example.org/gpu, instead of kubernetes.io/hostname or metadata.name.",
		},
		{
			ID: "no-control-plane", Title: "no control-plane nodes", Level: Refuse, Kinds: pods, object: noControlPlane,
			Why: "A container escape on a control-plane node compromises the whole cluster.",
			Fix: "Remove the nodeSelector, affinity or toleration for control-plane nodes.",
		},
		{
			ID: "own-namespace-affinity", Title: "no cross-namespace pod affinity", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: pods, object: ownNamespaceAffinity,
			Why: "Affinity can place a pod next to control-plane pods, and anti-affinity can keep pods of other namespaces off a node.",
			Fix: "Remove namespaces and namespaceSelector; the term then applies to the addon's namespace.",
		},
		{
			ID: "own-anti-affinity", Title: "required anti-affinity selects the addon's pods", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: pods, object: ownAntiAffinity,
			Why: "Required anti-affinity is symmetric: matching pods cannot be scheduled on nodes or in zones where the addon runs.",
			Fix: "Select a label unique to the addon, such as app: <addon>, or use preferred anti-affinity.",
		},
		{
			ID: "no-subdomain", Title: "no pod subdomain", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: pods, object: noSubdomain,
			Why: "With a headless Service, subdomain creates DNS names that can shadow names such as postgres.database for every pod in the namespace.",
			Fix: "Remove subdomain and reach the pods through a Service. hostname is allowed.",
		},
		{
			ID: "no-job-selector", Title: "no manual Job selector", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: []string{kindJob}, object: noJobSelector,
			Why: "A Job with a manual selector can adopt and delete unrelated pods.",
			Fix: "Remove selector and manualSelector; Kubernetes generates the selector.",
		},
		{
			ID: "ends-in-time", Title: "pods terminate within 24 hours", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: pods, object: limitGracePeriod,
			Why: "During its grace period a pod blocks node drains and keeps running, even after the addon is removed.",
			Fix: "Set terminationGracePeriodSeconds and lifecycle sleeps to at most 86400.",
		},
		{
			ID: "no-tolerate-all", Title: "no toleration of every taint", Level: Refuse, Kinds: pods, object: noTolerateAll,
			Why: "A toleration without a key matches every taint, including control-plane taints.",
			Fix: "Set the toleration's key.",
		},
		{
			ID: "no-priority-class", Title: "no pod priority", Level: Refuse, Kinds: pods, object: noPriorityClass,
			Why: "Higher-priority pods can preempt the platform's pods.",
			Fix: "Remove priorityClassName and priority.",
		},
		{
			ID: "no-scheduling-group", Title: "no scheduling group", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: pods, object: noSchedulingGroup,
			Why: "An addon cannot create a scheduling group, so it would join another workload's.",
			Fix: "Remove schedulingGroup.",
		},
		{
			ID: "no-device-claims", Title: "no resource claims", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: pods, object: noDeviceClaims,
			Why: "An addon cannot create a ResourceClaim or its template, so it would use another workload's.",
			Fix: "Remove resourceClaims and request devices with resources.limits.",
		},

		// Pods: security context.
		{
			ID: "no-ephemeral-containers", Title: "no ephemeral containers", Level: Refuse, ZaeOnly: true, Kinds: pods, object: noEphemeralContainers,
			Why: "Ephemeral containers are for debugging running pods and are invalid in a pod template.",
			Fix: "Remove ephemeralContainers, or use a regular container.",
		},
		{
			ID: "no-privileged", Title: "no privileged containers", Level: Refuse, Kinds: pods, object: noPrivileged,
			Why: "A privileged container has root access to its node.",
			Fix: "Remove privileged.",
		},
		{
			ID: "no-privilege-escalation", Title: "no privilege escalation", Level: Refuse, Kinds: pods, object: noPrivilegeEscalation,
			Why: "Privilege escalation lets a process gain more privileges than its parent.",
			Fix: "Remove allowPrivilegeEscalation, or set it to false.",
		},
		{
			ID: "no-added-capabilities", Title: "no added capabilities", Level: Refuse, Kinds: pods, object: noAddedCapabilities,
			Why: "Each capability grants some of root's privileges.",
			Fix: "Remove capabilities.add; listen on ports above 1023.",
		},
		{
			ID: "no-root-user", Title: "containers do not run as root", Level: Refuse, Kinds: pods, object: noRootUser,
			Why: "A root process that escapes its container is root on the node.",
			Fix: "Set a non-zero runAsUser, or remove it and build the image to run as a non-root user.",
		},
		{
			ID: "run-as-non-root", Title: "runAsNonRoot is not disabled", Level: Refuse, Kinds: pods, object: runAsNonRoot,
			Why: "runAsNonRoot: false lets an image start as root.",
			Fix: "Remove runAsNonRoot, or set it to true.",
		},
		{
			ID: "default-proc-mount", Title: "default /proc mount", Level: Refuse, Kinds: pods, object: defaultProcMount,
			Why: "An unmasked /proc exposes kernel state.",
			Fix: "Remove procMount.",
		},
		{
			ID: "no-selinux-options", Title: "no custom SELinux type, user or role", Level: Refuse, Kinds: pods, object: noSELinuxOptions,
			Why: "A custom type, user or role can weaken confinement.",
			Fix: "Remove type, user and role from seLinuxOptions; level is allowed.",
		},
		{
			ID: "no-sysctls", Title: "no sysctls", Level: Refuse, Kinds: pods, object: noSysctls,
			Why: "Kernel parameters can affect other pods on the node.",
			Fix: "Remove sysctls.",
		},
		{
			ID: "no-unconfined-apparmor", Title: "AppArmor is not disabled", Level: Refuse, Kinds: pods, object: noUnconfinedAppArmor,
			Why: "An unconfined container runs without AppArmor's restrictions.",
			Fix: "Remove the profile or its annotation, or use RuntimeDefault.",
		},
		{
			ID: "no-unconfined-seccomp", Title: "seccomp is not disabled", Level: Refuse, ZaeOnly: true, Kinds: pods, object: noUnconfinedSeccomp,
			Why: "An unconfined container can make any system call.",
			Fix: "Remove the profile or its annotation, or use RuntimeDefault.",
		},
		{
			ID: "no-host-process", Title: "no HostProcess containers", Level: Refuse, Kinds: pods, object: noHostProcess,
			Why: "A Windows HostProcess container runs directly on the node.",
			Fix: "Remove windowsOptions.hostProcess.",
		},
		{
			ID: "linux-pods", Title: "only Linux pods", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: pods, object: linuxPods,
			Why: "The guardrails and the operator's security defaults protect only Linux nodes.",
			Fix: "Set os.name to linux or omit os. Remove windowsOptions and node selectors for other operating systems.",
		},
		{
			ID: "no-probe-host", Title: "no host in probes or lifecycle hooks", Level: Refuse, ZaeOnly: true, Kinds: pods, object: noProbeHost,
			Why: "The kubelet sends these requests, so they can reach addresses that the pod cannot.",
			Fix: "Remove host from httpGet and tcpSocket; set a Host header with httpHeaders.",
		},

		// Pods: volumes and references.
		{
			ID: "no-host-path", Title: "no hostPath volumes", Level: Refuse, Kinds: pods, object: noHostPath,
			Why: "A hostPath volume exposes the node's file system.",
			Fix: "Use a PVC that the chart renders, or zaentrum.media.claimName.",
		},
		{
			ID: "allowed-volume", Title: "only allowed volume types", Level: Refuse, Kinds: pods, object: allowedVolume,
			Why: "Other volume types can mount node, network or shared storage.",
			Fix: "Use configMap, secret, emptyDir, projected (of configMap, secret, downwardAPI, serviceAccountToken and clusterTrustBundle), downwardAPI or persistentVolumeClaim.",
		},
		{
			ID: "one-volume-source", Title: "one source per volume", Level: Refuse, ZaeOnly: true, Kinds: pods, object: oneVolumeSource,
			Why: "The API server rejects a volume with more than one source.",
			Fix: "Use separate volumes, or combine the sources in a projected volume.",
		},
		{
			ID: "own-claims", Title: "only the chart's PVCs or the media PVC", Level: Refuse, Kinds: pods, object: ownClaims,
			Why: "Other PVCs hold data of the platform or another addon.",
			Fix: "Use a PVC that the chart renders, or zaentrum.media.claimName.",
		},
		{
			ID: "own-secrets", Title: "only the chart's or platform-provided Secrets", Level: Refuse, Kinds: pods, object: ownSecrets,
			Why: "Other Secrets hold credentials of the platform or another addon. The rule also applies to optional references.",
			Fix: "Render the Secret from inputs, or use zaentrum.events.tlsSecret and zaentrum.imagePullSecrets.",
		},
		{
			ID: "own-config-maps", Title: "only the chart's ConfigMaps", Level: Refuse, Kinds: pods, object: ownConfigMaps,
			Why: "Other ConfigMaps belong to the platform or another addon and can change without notice.",
			Fix: "Render the ConfigMap, and read platform settings from .Values.zaentrum.",
		},
		{
			ID: "own-service-account", Title: "only the chart's or the default ServiceAccount", Level: Refuse, Kinds: pods, object: ownServiceAccount,
			Why: "Other ServiceAccounts have the permissions of the platform or another addon.",
			Fix: "Render the ServiceAccount, or omit serviceAccountName.",
		},
		{
			ID: "pull-secret-in-pod", Title: "pods do not read pull secrets", Level: Warn, ZaeOnly: true, Kinds: pods, object: pullSecretInPod,
			Why: "A pod that reads the platform's registry credentials can leak them.",
			Fix: "Use zaentrum.imagePullSecrets only in imagePullSecrets.",
		},

		// Notices for the admin who reviews the plan.
		{
			ID: "pinned-digest", Title: "images are pinned by digest", Level: Warn, ZaeOnly: true, Notice: true, Kinds: pods, object: pinnedDigest,
			Why: "A tag can move at any time, so new pods may run an unreviewed image. A missing tag means latest.",
			Fix: "Append the digest (@sha256:…) to the image's version tag.",
		},
		{
			ID: "service-account-token", Title: "no service account token", Level: Warn, ZaeOnly: true, Notice: true, Kinds: pods, object: serviceAccountToken,
			Why: "The token lets the pod call the Kubernetes API with its ServiceAccount's permissions.",
			Fix: "Omit automountServiceAccountToken and projected tokens unless the addon calls the API.",
		},
		{
			ID: "host-aliases", Title: "no host aliases", Level: Warn, ZaeOnly: true, Notice: true, Kinds: pods, object: hostAliases,
			Why: "Host aliases override DNS inside the pod.",
			Fix: "Use hostAliases only to map the OIDC issuer's host name to zaentrum.issuerHostAliasIP, or for zaentrum.oidc.hostAliases.",
		},
		{
			ID: "media-writable", Title: "media is mounted read-only", Level: Warn, ZaeOnly: true, Notice: true, Kinds: pods, object: mediaWritable,
			Why: "The addon can change and delete the platform's media.",
			Fix: "Mount it with readOnly: true unless the addon writes files for ingest.",
		},
		{
			ID: "platform-secret", Title: "no platform credentials", Level: Warn, ZaeOnly: true, Notice: true, Kinds: pods, object: platformSecret,
			Why: "The addon can read and write events with the platform's identity.",
			Fix: "Mount zaentrum.events.tlsSecret only where events are used.",
		},
		{
			ID: "workload-identity", Title: "no cloud workload identity", Level: Warn, ZaeOnly: true, Notice: true, Kinds: []string{kindServiceAccount, kindDeployment, kindJob}, object: workloadIdentity,
			Why: "The cloud provider grants the pods permissions that are not visible in the cluster.",
			Fix: "Remove annotations and labels such as eks.amazonaws.com, iam.gke.io and azure.workload.identity.",
		},
		{
			ID: "runtime-class", Title: "default container runtime", Level: Warn, ZaeOnly: true, Notice: true, Kinds: pods, object: runtimeClass,
			Why: "Another runtime may isolate pods differently, and pods do not start if the RuntimeClass is missing.",
			Fix: "Remove runtimeClassName.",
		},
		{
			ID: "scheduler-name", Title: "default scheduler", Level: Warn, ZaeOnly: true, Notice: true, Kinds: pods, object: schedulerName,
			Why: "Another scheduler may ignore placement rules, and pods stay Pending if it is not installed.",
			Fix: "Remove schedulerName.",
		},
		{
			ID: "root-group", Title: "no root group", Level: Warn, ZaeOnly: true, Notice: true, Kinds: pods, object: rootGroup,
			Why: "Files owned by root are often accessible to group 0.",
			Fix: "Use non-zero IDs for runAsGroup, fsGroup and supplementalGroups, or omit them.",
		},
		{
			ID: "resource-requests", Title: "containers set resource requests", Level: Warn, ZaeOnly: true, Notice: true, Kinds: pods, object: resourceRequests,
			Why: "A pod without requests can be scheduled on a full node and is evicted first under memory pressure.",
			Fix: "Set resources.requests for cpu and memory.",
		},
		{
			ID: "primary-readiness", Title: "primary has a readiness probe", Level: Warn, ZaeOnly: true, Notice: true, Kinds: []string{kindDeployment}, object: primaryReadiness,
			Why: "Without a probe, the addon is reported Ready and registered before it can serve requests.",
			Fix: "Add a readinessProbe to the container.",
		},
		{
			ID: "primary-reachable", Title: "primary Service routes to pods", Level: Warn, ZaeOnly: true, Notice: true, Kinds: services, object: primaryReachable,
			Why: "A headless Service does not map port 80 to the target port, and a Service without a selector has no endpoints.",
			Fix: "Omit clusterIP, and set a selector that matches the addon's pods.",
		},

		// Rules that need the cluster's state.
		{
			ID: "no-foreign-traffic", Title: "pods do not match other Services", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: pods, neighbors: noForeignTraffic,
			Why: "Pods that match the selector of an unrelated Service receive part of its traffic.",
			Fix: "Use pod labels unique to the addon, such as app: <addon>.",
		},
		{
			ID: "no-foreign-pods", Title: "Services do not select other workloads", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: services, neighbors: noForeignPods,
			Why: "Traffic sent to the addon would reach another workload's pods.",
			Fix: "Add a label unique to the addon's pods to the selector.",
		},
		{
			ID: "no-foreign-repelled", Title: "anti-affinity does not match other workloads", Level: Refuse, ZaeOnly: true, Allowable: true, Kinds: pods, neighbors: noForeignAntiAffinity,
			Why: "Required anti-affinity is symmetric: matching pods cannot be scheduled on nodes or in zones where the addon runs.",
			Fix: "Select a label unique to the addon, such as app: <addon>, or use preferred anti-affinity.",
		},
		{
			ID: "no-awaited-name", Title: "no names that other workloads reference", Level: Refuse, ZaeOnly: true, Allowable: true, neighbors: noReferencedName,
			Kinds: []string{kindServiceAccount, kindSecret, kindConfigMap, kindClaim},
			Why:   "Another Deployment or Job references a missing object with this name and would start using the chart's.",
			Fix:   "Rename the object in the chart.",
		},
		{
			ID: "ownership", Title: "no takeover of existing objects", Level: Refuse, observed: true,
			Why: "An object with this kind and name already exists. It belongs to the platform or another addon, or was created manually.",
			Fix: "Rename the object in the chart, unless the existing one can be adopted. For a second instance, write another chart or wrapper with zae addon init OTHER-NAME.",
		},
	}
}
