// Package certmanager explains the state of cert-manager's certificates, and retries those that have failed.
package certmanager

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

const (
	// APIVersion is that of Issuers and Certificates.
	APIVersion = "cert-manager.io/v1"
	// SecretPrefix and a host are the name of its Certificate and Secret. No chart can render such a name, and the dot
	// keeps it out of every addon's values.
	SecretPrefix = v1alpha1.ReservedPrefix + "tls."
	// Settings is the ConfigMap in which zae's chart describes the certificates.
	Settings = v1alpha1.ReservedPrefix + "certificates"

	conditionReady   = "Ready"
	conditionIssuing = "Issuing"
)

// resource has the fields that zae reads, of all of cert-manager's kinds.
type resource struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		IssuerRef metav1.OwnerReference `json:"issuerRef"`
	} `json:"spec"`
	Status struct {
		Conditions      []metav1.Condition `json:"conditions"`
		Reason          string             `json:"reason"`
		Revision        int64              `json:"revision"`
		NotAfter        metav1.Time        `json:"notAfter"`
		LastFailureTime metav1.Time        `json:"lastFailureTime"`
	} `json:"status"`
}

// condition returns the zero value if the condition is absent or describes an earlier spec.
func (r *resource) condition(name string) metav1.Condition {
	c := meta.FindStatusCondition(r.Status.Conditions, name)
	if c == nil || (c.ObservedGeneration != 0 && c.ObservedGeneration < r.Generation) {
		return metav1.Condition{}
	}
	return *c
}

func (r *resource) failed() bool {
	return r.condition(conditionIssuing).Status == metav1.ConditionFalse
}

// Snapshot is cert-manager's resources in one namespace.
type Snapshot []*resource

// Read returns an empty Snapshot if cert-manager is not installed.
func Read(ctx context.Context, c client.Reader, namespace string) (s Snapshot, _ error) {
	for _, kind := range [][2]string{
		{APIVersion, "Issuer"}, {APIVersion, "Certificate"}, {APIVersion, "CertificateRequest"},
		{"acme." + APIVersion, "Order"}, {"acme." + APIVersion, "Challenge"},
	} {
		var list unstructured.UnstructuredList
		list.SetGroupVersionKind(schema.FromAPIVersionAndKind(kind[0], kind[1]+"List"))
		if err := c.List(ctx, &list, client.InNamespace(namespace)); err != nil && !meta.IsNoMatchError(err) {
			return nil, err
		}
		for _, item := range list.Items {
			r := &resource{}
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(item.Object, r); err != nil {
				return nil, err
			}
			s = append(s, r)
		}
	}
	slices.SortStableFunc(s, func(a, b *resource) int { return b.CreationTimestamp.Compare(a.CreationTimestamp.Time) })
	return s, nil
}

// newest returns an empty resource if none matches.
func (s Snapshot) newest(matches func(*resource) bool) *resource {
	if i := slices.IndexFunc(s, matches); i >= 0 {
		return s[i]
	}
	return &resource{}
}

func (s Snapshot) named(kind, name string) *resource {
	return s.newest(func(r *resource) bool { return r.Kind == kind && r.Name == name })
}

func (s Snapshot) childOf(owner *resource) *resource {
	return s.newest(func(r *resource) bool { return metav1.IsControlledBy(r, owner) })
}

// Hosts returns the hosts for which zae has requested a certificate.
func (s Snapshot) Hosts() (hosts []string) {
	for _, r := range s {
		if host, found := strings.CutPrefix(r.Name, SecretPrefix); found && r.Kind == "Certificate" {
			hosts = append(hosts, host)
		}
	}
	return hosts
}

// Retry ends the backoff of the hosts' failed certificates, as cmctl renew does, and updates the snapshot.
func (s Snapshot) Retry(ctx context.Context, c client.Client, hosts ...string) error {
	for _, host := range hosts {
		if r := s.named("Certificate", SecretPrefix+host); r.failed() {
			if err := r.retry(ctx, c); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *resource) retry(ctx context.Context, c client.Client) error {
	// cert-manager repeats each request that failed before this time, so a local clock that is ahead would cause a loop.
	since := metav1.NewTime(r.Status.LastFailureTime.Add(time.Second))
	meta.SetStatusCondition(&r.Status.Conditions, metav1.Condition{
		Type:               conditionIssuing,
		Status:             metav1.ConditionTrue,
		Reason:             "ManuallyTriggered",
		Message:            "Retried by zae",
		ObservedGeneration: r.Generation,
		LastTransitionTime: since,
	})
	patch, _ := json.Marshal(map[string]any{ // plain data
		"metadata": map[string]any{"resourceVersion": r.ResourceVersion},
		"status":   map[string]any{"conditions": r.Status.Conditions},
	})
	target := &metav1.PartialObjectMetadata{TypeMeta: r.TypeMeta, ObjectMeta: r.ObjectMeta}
	return c.Status().Patch(ctx, target, client.RawPatch(types.MergePatchType, patch))
}
