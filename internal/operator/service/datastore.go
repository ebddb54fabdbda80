package service

import (
	"cmp"
	"context"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/capability"
	"zaentrum.io/zae/internal/values"
)

// reader gives drivers read-only access to the service's namespace.
type reader interface {
	getObject(ctx context.Context, o services.ObjectReference) (*unstructured.Unstructured, error)
	getStatefulSet(ctx context.Context, name string) (*appsv1.StatefulSet, error)
	requireSecret(ctx context.Context, name string, keys ...string) (secretData, error)
}

// getStatefulSet returns an empty StatefulSet if it does not exist.
func (p *pass) getStatefulSet(ctx context.Context, name string) (*appsv1.StatefulSet, error) {
	set := &appsv1.StatefulSet{}
	return set, client.IgnoreNotFound(p.live.Get(ctx, p.track(kindStatefulSet, name), set))
}

// datastore is an upstream resource or Helm release as it exists in the cluster.
type datastore struct {
	services.ObjectReference
	adopted      bool
	object       *unstructured.Unstructured // nil for a release
	workload     *capability.Controller     // the release's workload, if it has one
	chartVersion string
	deleting     bool
	// notReady explains why the datastore cannot accept connections yet.
	notReady error
}

// waitFor marks the datastore as not ready, unless err is nil or there is an earlier cause.
func (d *datastore) waitFor(err error) { d.notReady = cmp.Or(d.notReady, err) }

// field returns the value at a dotted path, or nil.
func (d *datastore) field(path string) any {
	v, _ := values.Get(d.object.Object, strings.Split(path, "."))
	return v
}

func (d *datastore) stringField(path string) string {
	s, _ := d.field(path).(string)
	return s
}

// secretValue follows the Secret key selector at path. It returns "" if there is none.
func (d *datastore) secretValue(ctx context.Context, r reader, path string) (string, error) {
	if name := d.stringField(path + ".name"); name != "" {
		return secretValue(ctx, r, name, d.stringField(path+".key"))
	}
	return "", nil
}

func secretValue(ctx context.Context, r reader, name, key string) (string, error) {
	data, err := r.requireSecret(ctx, name, key)
	return string(data[key]), err
}

// readyCondition returns the status of the Ready condition, and whether it refers to an earlier generation.
func (d *datastore) readyCondition() (ready, outdated bool) {
	conditions, _ := d.field("status.conditions").([]any)
	for _, c := range conditions {
		if c, _ := c.(tree); c["type"] == "Ready" {
			observed, ok := c["observedGeneration"].(int64)
			return c["status"] == "True", ok && observed != d.object.GetGeneration()
		}
	}
	return false, false
}

// checkReady returns an error unless the Ready condition is true and current. It omits the condition's message, in
// which an operator may quote credentials.
func (d *datastore) checkReady() error {
	if ready, outdated := d.readyCondition(); !ready || outdated {
		return notReady(d.ObjectReference, d.stringField("status.phase"))
	}
	return nil
}
