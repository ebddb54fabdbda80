package addon_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/tier"
)

// reportedIn lists the permissions whose absence is not reported in the addon's status, and where it is instead.
var reportedIn = map[granted]string{
	{"list", "zaentrumaddons.zaentrum.io"}:         "readyz",
	{"get", "zaentrumaddons.zaentrum.io"}:          "readyz",
	{"patch", "zaentrumaddons.zaentrum.io/status"}: "event",
	{"create", "events"}:                           "log",
	{"watch", "pods"}:                              "log",
	{"watch", "namespaces"}:                        "log",
	{"create", "events.events.k8s.io"}:             "log",
	{"get", "leases.coordination.k8s.io"}:          "readyz",
	{"create", "leases.coordination.k8s.io"}:       "readyz",
	{"update", "leases.coordination.k8s.io"}:       "readyz",
}

// Removes each permission from the shipped Role in turn and runs an addon's lifecycle. A request must be denied, which
// proves that the permission is needed, and the operator must report it.
func TestRBAC_EachPermissionIsNeededAndReported(t *testing.T) {
	t.Parallel()
	c := newRBACSuite(t, clustertest.Config(t))
	role := inFile[rbacv1.Role](t, "operator.yaml", "Role")[0]
	sample := []granted{
		{"list", "zaentrumaddons.zaentrum.io"}, {"patch", "zaentrumaddons.zaentrum.io/status"}, {"get", "namespaces"},
		{"create", "events.events.k8s.io"}, {"create", "leases.coordination.k8s.io"}, {"delete", "zaentrumbackuptasks.zaentrum.io"},
	}
	for _, permission := range tier.Pick(sample, permissionsOf(role.Rules)) {
		if strings.HasPrefix(permission.resource, "networkpolicies") || strings.HasPrefix(permission.resource, "zaentrumaddonpreviews") ||
			strings.HasSuffix(permission.resource, ".services.zaentrum.io") || permission.resource == "cronjobs.batch" {
			continue // not part of this lifecycle; the policy, preview, binding and schedule tests cover them
		}
		t.Run(strings.ReplaceAll(permission.String(), "/", "."), func(t *testing.T) {
			t.Parallel()
			h := c.newFixture(t)
			config := c.serviceAccount(h)
			h.grant(withoutOwner(role.Rules, permission))
			h.bind(h.namespace)
			l := c.operate(h, config, permission.verb == "list", operator.Options{Namespaces: []string{h.namespace}, LeaderElection: true})
			run := l.runLifecycle
			if isForBackups(permission) {
				run = l.runBackupTask
			}
			if !run(permission) {
				t.Errorf("the lifecycle succeeded without permission to %s; is it needed?", permission)
			}
			l.assertReported(permission)
		})
	}
}

// runLifecycle installs, changes and deletes an addon. It returns true as soon as permission is denied and reported.
func (l *rbacFixture) runLifecycle(permission granted) bool {
	l.Helper()
	text := permission.String() + " in namespace " + l.namespace
	reported := func() bool {
		if !l.requests.wasDenied(permission) {
			return false
		}
		switch reportedIn[permission] {
		case "":
			return strings.Contains(l.rbacCondition("example"), text)
		case "event":
			return strings.Contains(l.rbacEvent(), text)
		case "readyz":
			output, _ := l.ready()
			return strings.Contains(output, text)
		default:
			return l.logged(text)
		}
	}
	phase := func(version string) func() bool {
		return func() bool {
			a := &v1alpha1.ZaentrumAddon{}
			l.must(l.Get(l.Context(), l.key("example"), a))
			applied := a.Status.LastAppliedChart
			return a.Status.Phase == v1alpha1.PhaseInstalling && applied != nil && applied.Version == version
		}
	}
	a := l.example()
	a.Annotations = map[string]string{v1alpha1.AnnotationKeepValues: "true"}
	a.Annotations[v1alpha1.AnnotationAdopt] = v1alpha1.AdoptRestored // makes the operator get each object
	a.Annotations[v1alpha1.AnnotationKeepData] = "false"             // makes it delete the PVC that the change drops
	l.must(l.Create(l.Context(), a))
	if l.waitDoneOrReported("add", reported, phase("1.2.0")) {
		return true
	}
	l.change("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Chart.Version, a.Spec.Values = "2.0.0", nil
	})
	if l.waitDoneOrReported("change", reported, phase("2.0.0")) {
		return true
	}
	l.rollout("tiny", 1, 1) // only a healthy revision prunes everything
	if l.waitDoneOrReported("prune", reported, func() bool {
		status := l.getAddon("example").Status
		return status.Phase == v1alpha1.PhaseReady && len(status.PendingPrune) == 0
	}) {
		return true
	}
	old := l.secret("zaentrum-addon-example-values-old", "example", map[string]string{"x": "unreferenced"})
	if l.waitDoneOrReported("tidy up", reported, func() bool {
		l.clock.step(6 * time.Minute)
		if !l.exists(&corev1.Secret{}, old.Name) {
			return true
		}
		l.poke(old)
		return false
	}) {
		return true
	}
	l.must(l.Delete(l.Context(), a))
	return l.waitDoneOrReported("remove", reported, func() bool {
		return apierrors.IsNotFound(l.Get(l.Context(), l.key("example"), &v1alpha1.ZaentrumAddon{}))
	})
}

// runBackupTask is like runLifecycle, for a task that fails because there is no repository, and then expires.
func (l *rbacFixture) runBackupTask(permission granted) bool {
	l.Helper()
	task := &v1alpha1.ZaentrumBackupTask{
		Namespace: l.namespace, Name: "list",
		Spec: v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionList, Addon: "example"},
	}
	l.must(l.Create(l.Context(), task))
	reported := func() bool {
		_, ready := l.ready() // a watch can be denied before the other caches have synced
		return ready && l.requests.wasDenied(permission) && l.logged(permission.String()+" in namespace "+l.namespace)
	}
	return l.waitDoneOrReported("list backups", reported, func() bool {
		if !l.exists(task, task.Name) {
			return true
		}
		if task.Status.Phase.Finished() {
			l.clock.step(6 * time.Minute)
			l.poke(task)
		}
		return false
	})
}

func isForBackups(permission granted) bool {
	return strings.HasPrefix(permission.resource, "zaentrumbackuptasks")
}

// poke triggers the controllers that watch an object.
func (h *fixture) poke(o client.Object) {
	h.Helper()
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{"example.org/poke":%q}}}`, time.Now())
	h.must(client.IgnoreNotFound(h.Patch(h.Context(), o, client.RawPatch(types.MergePatchType, patch))))
}

// assertReported expects a missing permission in the log and, unless it is optional, in /readyz.
func (l *rbacFixture) assertReported(permission granted) {
	l.Helper()
	text := permission.String() + " in namespace " + l.namespace
	if !l.logged(text) {
		l.Errorf("the log does not name the permission to %s", text)
	}
	output, ready := l.ready()
	if counted := l.metric("zae_operator_rights_lacking", "namespace="+l.namespace); counted > 0 == ready {
		l.Errorf("%v permissions are missing, but readyz is %t: %s", counted, ready, output)
	}
	spares := []granted{{"watch", "pods"}, {"watch", "namespaces"}}
	if spare := strings.HasPrefix(permission.resource, "events") || isForBackups(permission) || slices.Contains(spares, permission); spare != ready {
		l.Errorf("readyz, without the permission to %s, says %t: %s", text, ready, output)
	} else if !spare && !strings.Contains(output, text) {
		l.Errorf("readyz does not name the permission to %s: %s", text, output)
	}
}
