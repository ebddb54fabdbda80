package apply

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/lazy"
	"zaentrum.io/zae/internal/manifest"
)

// problem is what keeps a pod from running, in words of our own. The texts of the kubelet, the scheduler and the
// container runtime are recognised and never repeated: they quote what a chart, a registry or a container wrote. What
// is named are objects, keys, containers and images, as the pod itself names them.
type problem struct {
	severity severity
	text     string
}

// severity is how bad it is. Of several troubles the worst is told.
type severity int

const (
	healthy       severity = iota
	starting               // it may pass by itself, and explains why something takes long
	jobPodFailed           // a Job's pod ended without success: the Job makes another one, until it gives up
	unschedulable          // from here on nobody but a person helps: no node can take it
	crashLooping           // it ends again and again
	pullFailed             // its image cannot be pulled
	startFailed            // it cannot be started as it is configured
	createFailed           // it cannot even be created
)

// stalls tells whether waiting does not help.
func (t problem) stalls() bool { return t.severity >= unschedulable }

// worstProblem is the worst trouble of pods, the same one whatever their order. Live are the objects beside them.
func worstProblem(pods []*corev1.Pod, live manifest.Set) problem {
	var w problem
	for _, p := range pods {
		if t := diagnose(p, live); cmp.Or(cmp.Compare(t.severity, w.severity), cmp.Compare(w.text, t.text)) > 0 {
			w = t
		}
	}
	return w
}

// diagnose is what is wrong with a pod. One that is being deleted has no trouble any more.
func diagnose(p *corev1.Pod, live manifest.Set) problem {
	switch {
	case p.DeletionTimestamp != nil, p.Status.Phase == corev1.PodSucceeded:
		return problem{}
	case p.Status.Phase == corev1.PodFailed:
		return diagnoseFailed(p)
	}
	for _, c := range p.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return diagnoseScheduling(c.Reason, c.Message, live)
		}
	}
	var w problem
	for _, list := range [][]corev1.ContainerStatus{p.Status.InitContainerStatuses, p.Status.ContainerStatuses} {
		for i := range list {
			if t := diagnoseContainer(&list[i]); t.severity > w.severity {
				w = t
			}
		}
		if w.severity > starting {
			return w
		}
	}
	return w
}

// diagnoseFailed is why a pod ended without success.
func diagnoseFailed(p *corev1.Pod) problem {
	of := starting
	if kind, _ := controller(p); kind == "Job" {
		of = jobPodFailed
	}
	for _, list := range [][]corev1.ContainerStatus{p.Status.InitContainerStatuses, p.Status.ContainerStatuses} {
		for i := range list {
			if t := list[i].State.Terminated; t != nil && t.ExitCode != 0 {
				return problem{of, "container " + list[i].Name + " " + describeExit(t)}
			}
		}
	}
	if reason := word(p.Status.Reason); reason != "" {
		return problem{of, "its pod failed (" + reason + ")"}
	}
	return problem{of, "its pod failed"}
}

// diagnoseContainer is what is wrong with one container of a pod that has a node.
func diagnoseContainer(c *corev1.ContainerStatus) problem {
	container := "container " + c.Name
	last := c.LastTerminationState.Terminated
	switch s := c.State; {
	case s.Waiting != nil:
		return diagnoseWaiting(c, s.Waiting)
	case s.Terminated != nil && s.Terminated.ExitCode != 0:
		return diagnoseCrash(c, s.Terminated)
	// What was started again has yet to show that it stays up: else each restart would look like a recovery.
	case s.Running != nil && !c.Ready && c.RestartCount >= crashLoopRestarts && last != nil:
		return diagnoseCrash(c, last)
	case s.Running != nil && !c.Ready:
		return problem{starting, container + " runs and is not ready"}
	}
	return problem{}
}

// diagnoseWaiting is why the kubelet does not start a container.
func diagnoseWaiting(c *corev1.ContainerStatus, w *corev1.ContainerStateWaiting) problem {
	container := "container " + c.Name
	switch w.Reason {
	case "", "ContainerCreating", "PodInitializing":
		return problem{starting, container + " is being created"}
	case "CrashLoopBackOff":
		if last := c.LastTerminationState.Terminated; last != nil {
			return diagnoseCrash(c, last)
		}
		return problem{starting, container + " is started again"}
	case "InvalidImageName":
		return problem{pullFailed, "InvalidImageName: " + c.Image + " is no name of an image"}
	case "ErrImageNeverPull":
		return problem{pullFailed, "ErrImageNeverPull: image " + c.Image + " is not on the node, and may not be pulled"}
	case "ErrImagePull", "ImagePullBackOff", "RegistryUnavailable", "ImageInspectError", "SignatureValidationFailed":
		// The kubelet goes back and forth between the first two: that is one trouble.
		return problem{pullFailed, "ImagePullBackOff: " + diagnosePull(c.Image, w.Message)}
	case "CreateContainerConfigError":
		return problem{startFailed, w.Reason + ": " + container + ": " + describeConfigError(w.Message)}
	case "RunContainerError", "StartError":
		return problem{startFailed, describeStartError(container, w.Message)}
	case "CreateContainerError", "PreCreateHookError", "PreStartHookError", "PostStartHookError":
		return problem{startFailed, w.Reason + ": " + container + " cannot be started: see the events of its pod"}
	}
	if reason := word(w.Reason); reason != "" {
		return problem{starting, container + " waits (" + reason + ")"}
	}
	return problem{starting, container + " waits"}
}

// neverStarted tells whether the reason of an end says that the container's own program did not run.
func neverStarted(reason string) bool {
	return reason == "StartError" || reason == "ContainerCannotRun"
}

// crashLoopRestarts is how often a container must have been started again to be one that crashes again and again: many end once
// or twice while what they need is not there yet.
const crashLoopRestarts = 2

// diagnoseCrash is a container that ended when it was to go on.
func diagnoseCrash(c *corev1.ContainerStatus, last *corev1.ContainerStateTerminated) problem {
	container := "container " + c.Name
	switch {
	case neverStarted(last.Reason):
		return problem{startFailed, describeStartError(container, last.Message)}
	case c.RestartCount < crashLoopRestarts:
		return problem{starting, container + " " + describeExit(last)}
	}
	return problem{crashLooping, "CrashLoopBackOff: " + container + " " + describeExit(last) + " again and again: see its log"}
}

// describeExit says how a container ended.
func describeExit(t *corev1.ContainerStateTerminated) string {
	switch {
	case t.Reason == "OOMKilled":
		return "runs out of its memory limit (OOMKilled)"
	case t.ExitCode > 128 && t.ExitCode < 160:
		return fmt.Sprintf("ends with exit code %d (signal %d)", t.ExitCode, t.ExitCode-128)
	default:
		return fmt.Sprintf("ends with exit code %d", t.ExitCode)
	}
}

// pattern recognises a text by any of some words in lower case.
type pattern struct {
	words   []string
	summary string
}

func summarize(list []pattern, text string) string {
	text = strings.ToLower(text)
	for _, p := range list {
		if slices.ContainsFunc(p.words, func(w string) bool { return strings.Contains(text, w) }) {
			return p.summary
		}
	}
	return ""
}

var pullErrors = []pattern{
	{[]string{"unauthorized", "authentication required", "access denied", "authorization failed", "forbidden", "denied:"}, "may not be pulled without a pull secret of the platform (spec.imagePullSecrets)"},
	{[]string{"no match for platform", "no matching manifest"}, "is not built for the node's architecture"},
	{[]string{"manifest unknown", "name unknown", "not found"}, "not found: check its name and tag"},
	{[]string{"too many requests", "toomanyrequests"}, "cannot be pulled: the registry allows no more pulls for now"},
	{[]string{"x509", "certificate"}, "cannot be pulled: the node does not trust the registry's certificate"},
	{[]string{"no such host", "connection refused", "timeout", "deadline exceeded", "unreachable", "no route to host"}, "cannot be pulled: the node does not reach the registry"},
	{[]string{"no space left"}, "cannot be pulled: the node's disk is full"},
	{[]string{"signature"}, "cannot be pulled: the node refuses its signature"},
}

func diagnosePull(image, text string) string {
	summary := summarize(pullErrors, strings.ReplaceAll(text, image, ""))
	return "image " + image + " " + cmp.Or(summary, "cannot be pulled")
}

// The names are those of objects, which have no other letters, and of keys.
var (
	missingKey    = lazy.Regexp(`couldn't find key ([-._a-zA-Z0-9]{1,253}) in (Secret|ConfigMap) (?:[-a-z0-9]{1,63}/)?([-.a-z0-9]{1,253})`)
	missingObject = lazy.Regexp(`(secret|configmap)s? "([-.a-z0-9]{1,253})" not found`)
)

// describeConfigError says what in its configuration keeps a container from being created.
func describeConfigError(text string) string {
	switch {
	case strings.Contains(text, "image will run as root"):
		return "its image runs as root, which is refused: build it with a USER that is not root, or set runAsUser"
	case strings.Contains(text, "non-numeric user"):
		return "its image names its user, so that nobody can tell whether that is root: build it with a numeric USER, or set runAsUser"
	case strings.Contains(text, "breaks non-root policy"):
		return "it asks to run as root, which is refused"
	}
	if m := missingKey().FindStringSubmatch(text); m != nil {
		return m[2] + " " + m[3] + " has no key " + m[1]
	}
	if m := missingObject().FindStringSubmatch(text); m != nil {
		kind := "Secret"
		if m[1] == "configmap" {
			kind = "ConfigMap"
		}
		return "there is no " + kind + " " + m[2]
	}
	return "it is not configured as it needs to be: see the events of its pod"
}

var startErrors = []pattern{
	{[]string{"executable file not found", "no such file or directory"}, "its command is not in the image"},
	{[]string{"permission denied"}, "its user may not run its command"},
	{[]string{"exec format error"}, "its image is not built for the node's architecture"},
	{[]string{"mount"}, "a volume cannot be mounted where it is to be"},
}

func describeStartError(container, text string) string {
	return "RunContainerError: " + container + " cannot be started: " + cmp.Or(summarize(startErrors, text), "see the events of its pod")
}

var (
	insufficient = lazy.Regexp(`Insufficient ([-./a-zA-Z0-9]{0,252}[a-zA-Z0-9])`)
	missingClaim = lazy.Regexp(`persistentvolumeclaim "([-.a-z0-9]{1,253})" not found`)
)

var schedulingErrors = []pattern{
	{[]string{"no nodes available"}, "the cluster has no nodes"},
	{[]string{"too many pods"}, "the nodes are full of pods"},
	{[]string{"node affinity/selector", "node(s) didn't match node selector"}, "its node selector or affinity fits no node"},
	{[]string{"untolerated taint", "that the pod didn't tolerate"}, "the nodes have taints that it does not tolerate"},
	{[]string{"volume node affinity conflict", "available volume zone"}, "its volume is where no node can take it"},
	{[]string{"enough free storage"}, "the nodes have no room for its volumes"},
	{[]string{"max volume count"}, "the nodes have as many volumes as they can"},
	{[]string{"topology spread"}, "its spread over nodes leaves none"},
	{[]string{"pod affinity", "pod anti-affinity"}, "its affinity to other pods leaves no node"},
	{[]string{"free ports"}, "its ports are taken"},
	{[]string{"were unschedulable"}, "nodes are cordoned"},
}

// diagnoseScheduling is why a pod gets no node.
func diagnoseScheduling(reason, text string, live manifest.Set) problem {
	if reason != corev1.PodReasonUnschedulable {
		return problem{starting, "its pod waits for a node"}
	}
	// What preemption could do is said of the same nodes once more.
	text, _, _ = strings.Cut(text, "preemption:")
	var why, short []string
	if m := missingClaim().FindStringSubmatch(text); m != nil {
		if _, there := live.Find(manifest.ID{APIVersion: "v1", Kind: "PersistentVolumeClaim", Name: m[1]}); there { // and the scheduler has yet to see it
			return problem{starting, "its claim is not bound to a volume yet"}
		}
		why = append(why, "there is no claim "+m[1])
	}
	for _, m := range insufficient().FindAllStringSubmatch(text, -1) {
		short = append(short, m[1])
	}
	if len(short) > 0 {
		slices.Sort(short)
		why = append(why, "not enough "+strings.Join(slices.Compact(short), ", "))
	}
	for _, p := range schedulingErrors {
		if summary := summarize([]pattern{p}, text); summary != "" {
			why = append(why, summary)
		}
	}
	switch {
	case len(why) > 0:
		return problem{unschedulable, "Unschedulable: no node can take its pod: " + strings.Join(why, "; ")}
	case strings.Contains(text, "unbound immediate PersistentVolumeClaims"): // for a moment, that is so with every new claim
		return problem{starting, "its claim is not bound to a volume yet"}
	}
	return problem{unschedulable, "Unschedulable: no node can take its pod"}
}

var (
	exceeded    = lazy.Regexp(`exceeded quota: ([-.a-z0-9]{1,253}), requested: ([-./=,a-zA-Z0-9]+), used`)
	unspecified = lazy.Regexp(`failed quota: ([-.a-z0-9]{1,253}): must specify`)
	noAccount   = lazy.Regexp(`serviceaccount "([-.a-z0-9]{1,253})" not found`)
)

var createErrors = []pattern{
	{[]string{"violates podsecurity"}, "the namespace's pod security standard refuses them: it asks for more than the addon's guardrails"},
	{[]string{"denied the request", "failed calling webhook"}, "an admission webhook refuses them"},
	{[]string{"usage per", "cpu max limit", "memory max limit"}, "a LimitRange of the namespace refuses them"},
	{[]string{"is being terminated"}, "the namespace is being deleted"},
}

// diagnoseCreate is why the cluster does not let a workload's pods be created.
func diagnoseCreate(reason, text string) problem {
	summary := summarize(createErrors, text)
	if m := exceeded().FindStringSubmatch(text); m != nil {
		summary = "quota " + m[1] + " has no room (" + strings.Join(resources(m[2]), ", ") + "): raise it, or lower what is asked for"
	} else if m := unspecified().FindStringSubmatch(text); m != nil {
		summary = "quota " + m[1] + " wants requests and limits on every container"
	} else if m := noAccount().FindStringSubmatch(text); m != nil {
		summary = "there is no ServiceAccount " + m[1]
	}
	return problem{createFailed, cmp.Or(reason, "FailedCreate") + ": its pods cannot be created: " + cmp.Or(summary, "see the events of its ReplicaSet")}
}

// resources are the names in a list such as requests.cpu=1,pods=1.
func resources(list string) []string {
	var out []string
	for item := range strings.SplitSeq(list, ",") {
		name, _, _ := strings.Cut(item, "=")
		out = append(out, name)
	}
	slices.Sort(out)
	return slices.Compact(out)
}
