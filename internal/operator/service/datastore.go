package service

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/values"
)

// reader gives drivers read-only access to the service's namespace.
type reader interface {
	GetObject(ctx context.Context, o servicesv1.ObjectReference) (*unstructured.Unstructured, error)
	GetStatefulSet(ctx context.Context, name string) (*appsv1.StatefulSet, error)
	Get(ctx context.Context, name string, into client.Object) error
	ListPods(ctx context.Context, selector labels.Set) ([]corev1.Pod, error)
	RequireSecret(ctx context.Context, name string, keys ...string) (scope.SecretData, error)
	ContainerEnv(ctx context.Context, container *corev1.Container) (map[string]string, error)
}

// reasonPasswordUnavailable means that zae cannot read the credentials of an adopted datastore.
const reasonPasswordUnavailable = "PasswordUnavailable"

// datastore is an upstream resource or Helm release as it exists in the cluster.
type datastore struct {
	servicesv1.ObjectReference
	adopted      bool
	object       *unstructured.Unstructured // nil for a release
	workload     *capability.Controller     // the release's workload, if it has one
	spec         tree                       // of the object, or the values of an owned release
	chartVersion string
	version      string // of the engine, if known
	deleting     bool
	// notReady explains why the datastore cannot accept connections, or why its spec is not in effect yet.
	notReady error
}

// waitFor marks the datastore as not ready, unless err is nil or there is an earlier cause.
func (d *datastore) waitFor(err error) {
	if d.notReady == nil {
		d.notReady = err
	}
}

// field returns the value at a dotted path, or nil.
func (d *datastore) field(path string) any { return values.Lookup(d.object.Object, path) }

func (d *datastore) stringField(path string) string { return upstream.StringAt(d.object.Object, path) }

// secretValue follows the Secret key selector at path. It returns "" if there is none.
func (d *datastore) secretValue(ctx context.Context, r reader, path string) (string, error) {
	if name := d.stringField(path + ".name"); name != "" {
		return secretValue(ctx, r, name, d.stringField(path+".key"))
	}
	return "", nil
}

func secretValue(ctx context.Context, r reader, name, key string) (string, error) {
	data, err := r.RequireSecret(ctx, name, key)
	if err != nil {
		return "", err
	}
	return string(data[key]), nil
}

// condition returns the status of a condition, or "", and whether it refers to an earlier generation.
func (d *datastore) condition(name string) (status string, outdated bool) {
	c := upstream.Condition(d.object, name)
	observed, ok := c["observedGeneration"].(int64)
	return upstream.StringAt(c, "status"), ok && observed != d.object.GetGeneration()
}

// checkReady returns an error unless the Ready condition is true and current. It omits the condition's message, in
// which an operator may quote credentials.
func (d *datastore) checkReady() error {
	if status, outdated := d.condition("Ready"); status != "True" || outdated {
		return notReady(d.ObjectReference, d.stringField("status.phase"))
	}
	return nil
}
