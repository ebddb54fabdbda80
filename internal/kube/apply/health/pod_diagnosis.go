package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/lostnode"
	"zaentrum.io/zae/internal/kube/manifest"
)

// problem describes why a pod is not running. Kubelet, scheduler and runtime messages are matched but never repeated,
// because they can contain text from charts, registries and containers. Only object, key, container and image names are
// shown.
type problem struct {
	severity  severity
	text      string
	permanent bool // retries by Kubernetes will not fix it
	// For a crash loop, exit is how the container exited, and advice continues text with the command that prints its logs.
	exit, advice string
	crashes      int32 // how often it has exited
}

// severity orders problems; the worst one is reported.
type severity int

const (
	healthy  severity = iota
	starting          // normal during startup; shown only once a rollout has stalled
	unboundVolume
	slowStart
	podFailed // a Job retries up to its backoff limit
	unschedulable
	nodeLost
	crashLooping
	pullFailed
	startFailed
	createFailed
)

func transient(s severity, text string) problem { return problem{severity: s, text: text} }
func permanent(s severity, text string) problem {
	return problem{severity: s, text: text, permanent: true}
}

// worse returns the more severe problem. Permanent problems rank highest, so that a transient one never hides them.
// Crashes and text break ties.
func worse(a, b problem) problem {
	if a.permanent && !b.permanent {
		return a
	}
	if b.permanent && !a.permanent {
		return b
	}
	rank := cmp.Or(cmp.Compare(b.severity, a.severity), cmp.Compare(b.crashes, a.crashes), cmp.Compare(a.text+a.advice, b.text+b.advice))
	if rank > 0 {
		return b
	}
	return a
}

// worstProblem returns the most severe problem, regardless of the order of pods.
func worstProblem(pods []*corev1.Pod, live manifest.Set) problem {
	var w problem
	for _, p := range pods {
		w = worse(w, diagnose(p, live))
	}
	return w
}

// diagnose returns a pod's problem. Of terminating pods, only a Job's have one: the Job controller deletes a pod that
// restarts too often, and with it the cause.
func diagnose(p *corev1.Pod, live manifest.Set) problem {
	if e := evictionOf(p); e.cause != "" {
		return transient(podFailed, evictedPrefix+e.cause)
	}

	switch {
	case p.Status.Phase == corev1.PodSucceeded:
		return problem{}
	case p.DeletionTimestamp != nil:
		if controller(p).Kind != "Job" {
			return problem{}
		}
		return diagnoseExits(p)
	case p.Status.Phase == corev1.PodFailed:
		return diagnoseFailed(p)
	case lostnode.Has(p):
		return transient(nodeLost, lostnode.Describe(p))
	}

	if c := podCondition(p, corev1.PodScheduled); c.Status == corev1.ConditionFalse {
		return diagnoseScheduling(c.Reason, c.Message, live)
	}

	var w problem
	for _, c := range containerStatuses(p) {
		if next := diagnoseContainer(p, &c); next.severity > starting || w.severity == healthy {
			w = worse(w, next)
		}
	}

	if controller(p).Kind == "Job" { // its first exit counts, because it may be the last
		w = worse(w, diagnoseExits(p))
	}
	return w
}

func diagnoseFailed(p *corev1.Pod) problem {
	if exit := diagnoseExits(p); exit.severity > healthy {
		return exit
	}
	if reason := object.SafeReason(p.Status.Reason); reason != "" {
		return transient(podFailed, "pod failed ("+reason+")")
	}
	return transient(podFailed, "pod failed")
}

// diagnoseExits explains the first container that failed. It skips exits that the pod's deletion caused.
func diagnoseExits(p *corev1.Pod) problem {
	for _, c := range containerStatuses(p) {
		for _, t := range []*corev1.ContainerStateTerminated{c.State.Terminated, c.LastTerminationState.Terminated} {
			if t == nil {
				continue
			}
			if t.ExitCode == 0 {
				break // it has succeeded since any earlier failure
			}
			if neverStarted(t.Reason) {
				return permanent(startFailed, describeStartError("container "+c.Name, t.Message))
			}
			killed := signalOf(t) > 0 && t.Reason != "OOMKilled"
			if p.DeletionTimestamp == nil || !killed {
				return transient(podFailed, "container "+c.Name+" "+describeExit(t))
			}
		}
	}
	return problem{}
}

func diagnoseContainer(p *corev1.Pod, c *corev1.ContainerStatus) problem {
	container := "container " + c.Name
	last := c.LastTerminationState.Terminated
	unready := c.State.Running != nil && !c.Ready
	switch s := c.State; {
	case s.Waiting != nil:
		return diagnoseWaiting(p, c, s.Waiting)
	case s.Terminated != nil && !hasCompleted(p, c):
		return diagnoseCrash(p, c, s.Terminated)
	// A restarted container counts as crashing until it is ready; otherwise every restart would look like a recovery.
	case unready && c.RestartCount >= crashLoopRestarts && last != nil:
		return diagnoseCrash(p, c, last)
	case unready:
		return transient(starting, container+" is running but not ready")
	}
	return problem{}
}

// hasCompleted reports whether a terminated container has done its work. A server is restarted after any exit, and some,
// such as CloudNativePG's, exit with code 0 when they fail.
func hasCompleted(p *corev1.Pod, c *corev1.ContainerStatus) bool {
	isInit := slices.ContainsFunc(p.Status.InitContainerStatuses, func(other corev1.ContainerStatus) bool { return other.Name == c.Name })
	runsOnce := isInit || controller(p).Kind == "Job"
	return runsOnce && c.State.Terminated.ExitCode == 0
}

func diagnoseWaiting(p *corev1.Pod, c *corev1.ContainerStatus, w *corev1.ContainerStateWaiting) problem {
	container := "container " + c.Name
	switch w.Reason {
	case "", "ContainerCreating", "PodInitializing":
		return transient(starting, container+" is being created")
	case "CrashLoopBackOff":
		if last := c.LastTerminationState.Terminated; last != nil {
			return diagnoseCrash(p, c, last)
		}
		return transient(starting, container+" is restarting")
	case "InvalidImageName":
		return permanent(pullFailed, "InvalidImageName: "+c.Image+" is not a valid image name")
	case "ErrImageNeverPull":
		return permanent(pullFailed, "ErrImageNeverPull: image "+c.Image+" is not on the node and imagePullPolicy is Never")
	case "ErrImagePull", "ImagePullBackOff", "RegistryUnavailable", "ImageInspectError", "SignatureValidationFailed":
		// The kubelet alternates between the first two reasons; report them as one.
		return diagnosePull(p, c.Image, w.Message)
	case "CreateContainerConfigError":
		cause := describeConfigError(w.Message) // an unknown cause may be a kubelet cache timeout
		return problem{severity: startFailed, text: w.Reason + ": " + container + ": " + cmp.Or(cause, "invalid configuration: see the pod's events"), permanent: cause != ""}
	case "RunContainerError", "StartError":
		return permanent(startFailed, describeStartError(container, w.Message))
	case "CreateContainerError", "PreCreateHookError", "PreStartHookError", "PostStartHookError":
		return transient(startFailed, w.Reason+": "+container+" cannot be started: see the pod's events")
	}

	if reason := object.SafeReason(w.Reason); reason != "" {
		return transient(starting, container+" is waiting ("+reason+")")
	}
	return transient(starting, container+" is waiting")
}

// neverStarted reports whether a termination reason means that the container's command did not run.
func neverStarted(reason string) bool {
	return reason == "StartError" || reason == "ContainerCannotRun"
}

// crashLoopRestarts allows for containers that exit once or twice while their dependencies start.
const crashLoopRestarts = 2

func diagnoseCrash(p *corev1.Pod, c *corev1.ContainerStatus, last *corev1.ContainerStateTerminated) problem {
	container := "container " + c.Name
	switch {
	case neverStarted(last.Reason):
		return permanent(startFailed, describeStartError(container, last.Message))
	case c.RestartCount < crashLoopRestarts:
		return transient(starting, container+" "+describeExit(last))
	}
	exit := container + " " + describeExit(last)
	crashes := c.RestartCount
	if c.State.Running == nil {
		crashes++
	}
	return problem{severity: crashLooping, text: "CrashLoopBackOff: " + exit + " repeatedly", exit: exit, advice: ": run " + logsCommand(p, c.Name), crashes: crashes}
}

// logsCommand returns the command that prints a container's logs.
func logsCommand(p *corev1.Pod, container string) string {
	ref := controller(p)
	workload := ref.Name
	if ref.Kind == "ReplicaSet" {
		workload = deploymentOf(ref.Name)
	}
	command := "zae addon logs " + p.Labels[v1alpha1.LabelAddon] + " " + workload
	if !isAddonPod(p) {
		command = "kubectl logs --namespace " + p.Namespace + " " + p.Name
	}
	own := slices.DeleteFunc(containerStatuses(p), func(c corev1.ContainerStatus) bool { return c.Name == object.WaitContainer })
	if len(own) > 1 {
		command += " --container " + container
	}
	return command
}

// signalOf returns the signal that ended a container, or 0.
func signalOf(t *corev1.ContainerStateTerminated) int32 {
	if t.ExitCode > 128 && t.ExitCode < 160 {
		return t.ExitCode - 128
	}
	return 0
}

func describeExit(t *corev1.ContainerStateTerminated) string {
	switch {
	case t.Reason == "OOMKilled":
		return "exceeded its memory limit (OOMKilled)"
	case signalOf(t) > 0:
		return fmt.Sprintf("exited with code %d (signal %d)", t.ExitCode, signalOf(t))
	default:
		return fmt.Sprintf("exited with code %d", t.ExitCode)
	}
}

// pattern matches messages that contain any of its lower-case words.
type pattern struct {
	words   []string
	summary string
}

// summarize returns the summary of the first pattern that matches, or "".
func summarize(list []pattern, text string) string {
	for _, p := range list {
		if containsAny(text, p.words) {
			return p.summary
		}
	}
	return ""
}

// containsAny reports whether text, in any case, contains one of the lower-case words.
func containsAny(text string, words []string) bool {
	text = strings.ToLower(text)
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) })
}

var pullDenials = []string{"unauthorized", "authentication required", "access denied", "authorization failed", "forbidden", "denied:"}

var permanentPullErrors = []pattern{
	{[]string{"no match for platform", "no matching manifest"}, "is not built for the node's architecture"},
	{[]string{"manifest unknown", "name unknown", "not found"}, "not found: check its name and tag"},
	{[]string{"x509", "certificate"}, "cannot be pulled: the node does not trust the registry's certificate"},
	{[]string{"signature"}, "cannot be pulled: signature verification failed"},
}

var transientPullErrors = []pattern{
	{[]string{"too many requests", "toomanyrequests", "qps exceeded"}, "cannot be pulled: rate limit exceeded"},
	{[]string{"no such host", "connection refused", "timeout", "deadline exceeded", "unreachable", "no route to host"}, "cannot be pulled: the node cannot reach the registry"},
	{[]string{"no space left"}, "cannot be pulled: the node's disk is full"},
}

// diagnosePull assumes that the kubelet's retries can succeed unless it recognizes a permanent cause.
func diagnosePull(p *corev1.Pod, image, text string) problem {
	text = strings.ReplaceAll(text, image, "")
	prefix := "ImagePullBackOff: image " + image + " "
	// Transient causes come first: a timeout can quote a URL with a word such as "Signature".
	if cause := summarize(transientPullErrors, text); cause != "" {
		return transient(pullFailed, prefix+cause)
	}
	if containsAny(text, pullDenials) {
		if isAddonPod(p) {
			return permanent(pullFailed, prefix+"requires a pull secret: set the platform's spec.imagePullSecrets")
		}
		if len(p.Spec.ImagePullSecrets) > 0 {
			return permanent(pullFailed, prefix+describeRefusedLogin(p))
		}
		return permanent(pullFailed, prefix+"requires a pull secret: set the value imagePullSecrets")
	}
	if cause := summarize(permanentPullErrors, text); cause != "" {
		return permanent(pullFailed, prefix+cause)
	}
	return transient(pullFailed, prefix+"cannot be pulled")
}

// StoredLoginSecret is the pull Secret that zae install --store-registry-login writes.
const StoredLoginSecret = "zae-registry-login"

func describeRefusedLogin(p *corev1.Pod) string {
	var names []string
	for _, secret := range p.Spec.ImagePullSecrets {
		names = append(names, secret.Name)
	}

	refusal := "cannot be pulled: the registry refused the pull Secret " + strings.Join(names, ", ")
	if slices.Contains(names, StoredLoginSecret) {
		return refusal + ": renew it with --push-image and --store-registry-login"
	}
	return refusal + ": check that it exists and has not expired"
}

// These capture only valid object names and keys.
var (
	missingKey    = lazy.Regexp(`couldn't find key ([-._a-zA-Z0-9]{1,253}) in (Secret|ConfigMap) (?:[-a-z0-9]{1,63}/)?([-.a-z0-9]{1,253})`)
	missingObject = lazy.Regexp(`(secret|configmap)s? "([-.a-z0-9]{1,253})" not found`)
)

func describeConfigError(text string) string {
	switch {
	case strings.Contains(text, "image will run as root"):
		return "the image runs as root: build it with a non-root USER, or set runAsUser"
	case strings.Contains(text, "non-numeric user"):
		return "cannot verify that the image's user is non-root: build it with a numeric USER, or set runAsUser"
	case strings.Contains(text, "breaks non-root policy"):
		return "runAsUser 0 is not allowed"
	}
	if m := missingKey().FindStringSubmatch(text); m != nil {
		return m[2] + " " + m[3] + " has no key " + m[1]
	}
	if m := missingObject().FindStringSubmatch(text); m != nil {
		kind := "Secret"
		if m[1] == "configmap" {
			kind = "ConfigMap"
		}
		return kind + " " + m[2] + " not found"
	}
	return ""
}

var startErrors = []pattern{
	{[]string{"error mounting"}, "a volume cannot be mounted"}, // its cause can be one of the next two
	{[]string{"executable file not found", "no such file or directory"}, "command not found in the image"},
	{[]string{"permission denied"}, "permission denied for its command"},
	{[]string{"exec format error"}, "its image is not built for the node's architecture"},
	{[]string{"mount"}, "a volume cannot be mounted"},
}

func describeStartError(container, text string) string {
	return "RunContainerError: " + container + " cannot be started: " + cmp.Or(summarize(startErrors, text), "see the pod's events")
}

var (
	insufficient = lazy.Regexp(`Insufficient ([-./a-zA-Z0-9]{0,252}[a-zA-Z0-9])`)
	missingClaim = lazy.Regexp(`persistentvolumeclaim "([-.a-z0-9]{1,253})" not found`)
)

var schedulingErrors = []pattern{
	{[]string{"no nodes available"}, "the cluster has no nodes"},
	{[]string{"too many pods"}, "nodes have reached their pod limit"},
	{[]string{"node affinity/selector", "node(s) didn't match node selector"}, "no node matches its node selector or affinity"},
	{[]string{"untolerated taint", "that the pod didn't tolerate"}, "nodes have untolerated taints"},
	{[]string{"available persistent volumes to bind"}, "no PersistentVolume is available for its PVC"},
	{[]string{"non-existent pv"}, "its PVC is bound to a missing PersistentVolume"},
	{[]string{"volume node affinity conflict", "persistentvolume's node affinity", "available volume zone"}, "no node matches its volume's node affinity or zone"},
	{[]string{"enough free storage"}, "not enough free storage"},
	{[]string{"max volume count"}, "nodes have reached their volume limit"},
	{[]string{"topology spread"}, "topology spread constraints cannot be met"},
	{[]string{"pod affinity", "pod anti-affinity"}, "pod affinity rules cannot be met"},
	{[]string{"free ports"}, "its ports are in use"},
	{[]string{"were unschedulable"}, "nodes are cordoned"},
}

func diagnoseScheduling(reason, text string, live manifest.Set) problem {
	if reason != corev1.PodReasonUnschedulable {
		return transient(starting, "waiting to be scheduled")
	}

	// The preemption part describes the same nodes again.
	text, _, _ = strings.Cut(text, "preemption:")
	var why, short []string
	if m := missingClaim().FindStringSubmatch(text); m != nil {
		if _, exists := live.Find(manifest.ID{APIVersion: "v1", Kind: "PersistentVolumeClaim", Name: m[1]}); exists { // the scheduler has not seen it yet
			return transient(unboundVolume, "waiting for a PersistentVolumeClaim to be bound")
		}
		return permanent(unschedulable, "Unschedulable: no node is available: PersistentVolumeClaim "+m[1]+" not found")
	}

	for _, m := range insufficient().FindAllStringSubmatch(text, -1) {
		short = append(short, m[1])
	}

	if len(short) > 0 {
		slices.Sort(short)
		why = append(why, "not enough "+strings.Join(slices.Compact(short), ", "))
	}

	for _, p := range schedulingErrors {
		if containsAny(text, p.words) {
			why = append(why, p.summary)
		}
	}

	switch {
	case len(why) > 0: // an autoscaler may add a node
		return transient(unschedulable, "Unschedulable: no node is available: "+strings.Join(why, "; "))
	case strings.Contains(text, "unbound immediate PersistentVolumeClaims"): // briefly true for every new PVC
		return transient(unboundVolume, "waiting for a PersistentVolumeClaim to be bound")
	}
	return transient(unschedulable, "Unschedulable: no node is available")
}

var (
	exceeded    = lazy.Regexp(`exceeded quota: ([-.a-z0-9]{1,253}), requested: ([-./=,a-zA-Z0-9]+), used`)
	unspecified = lazy.Regexp(`failed quota: ([-.a-z0-9]{1,253}): must specify`)
	noAccount   = lazy.Regexp(`serviceaccount "([-.a-z0-9]{1,253})" not found`)
)

var createErrors = []pattern{
	{[]string{"violates podsecurity"}, "rejected by the namespace's Pod Security level, which is stricter than the guardrails"},
	{[]string{"security context constraint"}, "rejected by OpenShift's security context constraints: check runAsUser and fsGroup"},
	{[]string{"failed calling webhook"}, "an admission webhook is unavailable"},
	{[]string{"denied the request"}, "rejected by an admission webhook"},
	{[]string{"validatingadmissionpolicy"}, "rejected by a ValidatingAdmissionPolicy"},
	{[]string{"usage per", "cpu max limit", "memory max limit"}, "rejected by a LimitRange"},
	{[]string{"is being terminated"}, "the namespace is being deleted"},
}

// diagnoseCreate explains a ReplicaFailure condition. If pods are terminating, an exceeded quota counts as transient,
// because they will free some of it.
func diagnoseCreate(reason, text string, terminating bool) problem {
	summary := summarize(createErrors, text)
	if m := exceeded().FindStringSubmatch(text); m != nil {
		summary = "quota " + m[1] + " exceeded (" + strings.Join(resources(m[2]), ", ") + "): raise the quota or lower the requests"
	} else if m := unspecified().FindStringSubmatch(text); m != nil {
		summary = "quota " + m[1] + " requires requests and limits on every container: add a LimitRange with defaults"
	} else if m := noAccount().FindStringSubmatch(text); m != nil {
		summary = "ServiceAccount " + m[1] + " not found"
	}
	recovers := strings.Contains(text, "failed calling webhook") || (terminating && exceeded().MatchString(text))
	text = cmp.Or(reason, "FailedCreate") + ": cannot create pods: " + cmp.Or(summary, "see the ReplicaSet's events")
	return problem{severity: createFailed, text: text, permanent: !recovers}
}

// resources returns the names in a list such as requests.cpu=1,pods=1.
func resources(list string) []string {
	var out []string
	for item := range strings.SplitSeq(list, ",") {
		name, _, _ := strings.Cut(item, "=")
		out = append(out, name)
	}
	slices.Sort(out)
	return slices.Compact(out)
}
