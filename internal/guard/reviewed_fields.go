package guard

import (
	"reflect"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// plain marks fields that need no rule: they affect only the addon, or the API server validates them.
const plain = "plain"

// fieldRules maps a rule ID, or plain, to the space-separated fields that it covers.
type fieldRules map[string]string

// reviewedFields maps each field of the security-relevant API types to its rule. A field added by a newer Kubernetes is
// refused as unknown, and fails a test, until it is listed here.
func reviewedFields() map[reflect.Type]map[string]string {
	out := map[reflect.Type]map[string]string{}
	for _, r := range []struct {
		of       any
		verdicts fieldRules
	}{
		{metav1.ObjectMeta{}, fieldRules{
			"valid-name":                    "name generateName",
			"own-namespace":                 "namespace",
			"no-owner-references":           "ownerReferences",
			"no-finalizers":                 "finalizers",
			"no-service-account-annotation": "annotations",
			"reserved-label":                "labels",
			"no-server-metadata":            "uid resourceVersion deletionTimestamp deletionGracePeriodSeconds managedFields",
			"server-set-field":              "selfLink generation creationTimestamp",
		}},
		{corev1.ServiceAccount{}, fieldRules{
			"service-account-secrets": "secrets imagePullSecrets",
			plain:                     "apiVersion kind metadata automountServiceAccountToken",
		}},
		{corev1.Secret{}, fieldRules{
			"secret-type": "type",
			plain:         "apiVersion kind metadata immutable data stringData",
		}},
		{corev1.ConfigMap{}, fieldRules{
			plain: "apiVersion kind metadata immutable data binaryData",
		}},
		{corev1.PersistentVolumeClaimSpec{}, fieldRules{
			"no-existing-volume": "volumeName dataSource dataSourceRef storageClassName",
			"claim-selector":     "selector",
			plain:                "accessModes resources volumeMode volumeAttributesClassName",
		}},
		{corev1.ServiceSpec{}, fieldRules{
			"service-type":             "type",
			"no-external-address":      "externalIPs externalName loadBalancerIP loadBalancerSourceRanges loadBalancerClass",
			"primary-port":             "ports",
			"service-selects-own-pods": "selector",
			"no-cluster-address":       "clusterIP clusterIPs",
			"valid-object":             "externalTrafficPolicy healthCheckNodePort allocateLoadBalancerNodePorts", // not valid for ClusterIP
			// These affect only in-cluster routing.
			plain: "sessionAffinity publishNotReadyAddresses " +
				"sessionAffinityConfig ipFamilies ipFamilyPolicy internalTrafficPolicy trafficDistribution",
		}},
		{appsv1.DeploymentSpec{}, fieldRules{
			plain: "replicas selector template strategy minReadySeconds revisionHistoryLimit paused progressDeadlineSeconds",
		}},
		{batchv1.JobSpec{}, fieldRules{
			"no-device-claims":     "scheduling",
			"no-job-selector":      "selector manualSelector",
			"no-other-controllers": "managedBy",
			plain: "parallelism completions activeDeadlineSeconds podFailurePolicy successPolicy backoffLimit backoffLimitPerIndex " +
				"maxFailedIndexes template ttlSecondsAfterFinished completionMode suspend podReplacementPolicy",
		}},
		{corev1.PodTemplateSpec{}, fieldRules{plain: "metadata spec"}},
		{corev1.PodSpec{}, fieldRules{
			"allowed-volume":          "volumes",
			"no-privileged":           "initContainers containers", // and every other rule about containers
			"no-ephemeral-containers": "ephemeralContainers",
			"no-control-plane":        "nodeSelector affinity tolerations", // and no-hostname-selector and linux-pods
			"own-service-account":     "serviceAccountName serviceAccount",
			"no-node-name":            "nodeName",
			"no-host-network":         "hostNetwork",
			"no-host-pid":             "hostPID",
			"no-host-ipc":             "hostIPC",
			"run-as-non-root":         "securityContext", // and every other rule about security contexts
			"own-secrets":             "imagePullSecrets",
			"no-priority-class":       "priorityClassName priority",
			"no-device-claims":        "resourceClaims",
			"no-scheduling-group":     "schedulingGroup",
			"no-subdomain":            "subdomain",
			"linux-pods":              "os",
			"service-account-token":   "automountServiceAccountToken",
			"host-aliases":            "hostAliases",
			"runtime-class":           "runtimeClassName",
			"scheduler-name":          "schedulerName",
			"resource-requests":       "resources",
			// hostUsers: false only adds isolation. Admission checks spec.overhead against the RuntimeClass.
			plain: "restartPolicy terminationGracePeriodSeconds activeDeadlineSeconds dnsPolicy " +
				"shareProcessNamespace hostname dnsConfig readinessGates " +
				"enableServiceLinks preemptionPolicy overhead topologySpreadConstraints setHostnameAsFQDN hostUsers " +
				"schedulingGates hostnameOverride evictionResponders",
		}},
		{corev1.PodSecurityContext{}, fieldRules{
			"no-selinux-options":     "seLinuxOptions",
			"no-host-process":        "windowsOptions",
			"no-root-user":           "runAsUser",
			"run-as-non-root":        "runAsNonRoot",
			"no-sysctls":             "sysctls",
			"no-unconfined-seccomp":  "seccompProfile",
			"no-unconfined-apparmor": "appArmorProfile",
			"root-group":             "runAsGroup supplementalGroups fsGroup",
			plain:                    "supplementalGroupsPolicy fsGroupChangePolicy seLinuxChangePolicy",
		}},
		{corev1.SecurityContext{}, fieldRules{
			"no-added-capabilities":   "capabilities",
			"no-privileged":           "privileged",
			"no-selinux-options":      "seLinuxOptions",
			"no-host-process":         "windowsOptions",
			"no-root-user":            "runAsUser",
			"run-as-non-root":         "runAsNonRoot",
			"no-privilege-escalation": "allowPrivilegeEscalation",
			"default-proc-mount":      "procMount",
			"no-unconfined-seccomp":   "seccompProfile",
			"no-unconfined-apparmor":  "appArmorProfile",
			"root-group":              "runAsGroup",
			plain:                     "readOnlyRootFilesystem",
		}},
		{corev1.Capabilities{}, fieldRules{"no-added-capabilities": "add", plain: "drop"}},
		{corev1.SELinuxOptions{}, fieldRules{"no-selinux-options": "user role type", plain: "level"}},
		{corev1.SeccompProfile{}, fieldRules{"no-unconfined-seccomp": "type", plain: "localhostProfile"}},
		{corev1.AppArmorProfile{}, fieldRules{"no-unconfined-apparmor": "type", plain: "localhostProfile"}},
		{corev1.WindowsSecurityContextOptions{}, fieldRules{
			"no-host-process": "hostProcess",
			"linux-pods":      "gmsaCredentialSpecName gmsaCredentialSpec runAsUserName",
		}},
		{corev1.Container{}, containerFieldRules("")},
		{corev1.EphemeralContainer{}, containerFieldRules("targetContainerName")},
		{corev1.ContainerPort{}, fieldRules{"no-host-port": "hostPort hostIP", plain: "name containerPort protocol"}},
		{corev1.Lifecycle{}, fieldRules{"no-probe-host": "postStart preStop", plain: "stopSignal"}},
		{corev1.LifecycleHandler{}, fieldRules{"no-probe-host": "httpGet tcpSocket", plain: "exec sleep"}},
		{corev1.Probe{}, fieldRules{
			"no-probe-host": "httpGet tcpSocket",
			plain: "exec grpc initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold " +
				"terminationGracePeriodSeconds",
		}},
		{corev1.HTTPGetAction{}, fieldRules{"no-probe-host": "host", plain: "path port scheme httpHeaders protocol"}},
		{corev1.TCPSocketAction{}, fieldRules{"no-probe-host": "host", plain: "port"}},
		{corev1.GRPCAction{}, fieldRules{plain: "port service mode"}},
		{corev1.EnvVar{}, fieldRules{"own-secrets": "valueFrom", plain: "name value"}},
		{corev1.EnvVarSource{}, fieldRules{
			"own-secrets":     "secretKeyRef",
			"own-config-maps": "configMapKeyRef",
			plain:             "fieldRef resourceFieldRef fileKeyRef",
		}},
		{corev1.EnvFromSource{}, fieldRules{"own-secrets": "secretRef", "own-config-maps": "configMapRef", plain: "prefix"}},
		// Mounts reference the pod's volumes, which have their own rules.
		{corev1.VolumeMount{}, fieldRules{
			plain: "name readOnly recursiveReadOnly mountPath subPath mountPropagation subPathExpr bindMountOptions",
		}},
		{corev1.Volume{}, fieldRules{
			"no-host-path":    "hostPath",
			"own-secrets":     "secret projected",
			"own-config-maps": "configMap",
			"own-claims":      "persistentVolumeClaim",
			"allowed-volume": "gcePersistentDisk awsElasticBlockStore gitRepo nfs iscsi glusterfs rbd flexVolume cinder cephfs flocker " +
				"fc azureFile vsphereVolume quobyte azureDisk photonPersistentDisk portworxVolume scaleIO storageos csi ephemeral image",
			plain: "name emptyDir downwardAPI",
		}},
		{corev1.VolumeProjection{}, fieldRules{
			"own-secrets":           "secret",
			"own-config-maps":       "configMap",
			"allowed-volume":        "podCertificate",
			"service-account-token": "serviceAccountToken", // a token of the pod's own service account
			plain:                   "downwardAPI clusterTrustBundle",
		}},
		{corev1.Affinity{}, fieldRules{"no-control-plane": "nodeAffinity", "own-namespace-affinity": "podAffinity podAntiAffinity"}},
		{corev1.PodAffinityTerm{}, fieldRules{
			"own-namespace-affinity": "namespaces namespaceSelector",
			"own-anti-affinity":      "labelSelector", // matchLabelKeys and mismatchLabelKeys only narrow it
			plain:                    "topologyKey matchLabelKeys mismatchLabelKeys",
		}},
		{corev1.NodeAffinity{}, fieldRules{
			"no-control-plane": "requiredDuringSchedulingIgnoredDuringExecution preferredDuringSchedulingIgnoredDuringExecution",
		}},
		{corev1.NodeSelectorTerm{}, fieldRules{"no-control-plane": "matchExpressions matchFields"}},
		{corev1.Toleration{}, fieldRules{"no-control-plane": "key operator value", plain: "effect tolerationSeconds"}},
	} {
		fields := map[string]string{}
		for verdict, names := range r.verdicts {
			for name := range strings.FieldsSeq(names) {
				fields[name] = verdict
			}
		}
		out[reflect.TypeOf(r.of)] = fields
	}

	return out
}

func containerFieldRules(more string) fieldRules {
	return fieldRules{
		"no-host-port":      "ports",
		"own-secrets":       "env envFrom",
		"no-probe-host":     "livenessProbe readinessProbe startupProbe lifecycle",
		"no-privileged":     "securityContext", // and every other rule about security contexts
		"pinned-digest":     "image",
		"resource-requests": "resources",
		plain: "name command args workingDir resizePolicy restartPolicy restartPolicyRules volumeMounts volumeDevices " +
			"terminationMessagePath terminationMessagePolicy imagePullPolicy stdin stdinOnce tty " + more,
	}
}
