package service

import (
	"cmp"
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

type tree = upstream.Tree

// driver holds what differs between the kinds of service. Package serviceplan names their objects.
type driver struct {
	bindingType  string // the connection Secret's type key
	protocol     *connection.Protocol
	chart        string // catalog ID, if the managed datastore is a Helm release
	referencedBy servicesv1.Kind
	// labelsRestartPods is true if the operator copies the labels of its resource to the pod template.
	labelsRestartPods bool

	// restrictsPods is true if spec uses input.restricted.
	restrictsPods bool
	// limitsResources is true if spec uses input.resources.
	limitsResources bool
	// publishWhenReady is true if what consumers write before the datastore is first ready can be lost.
	publishWhenReady bool
	// passwordKey is the key of the generated Secret that holds the published password, if there is one.
	passwordKey string
	// credentials fills in any other data of the generated Secret.
	credentials func(in input, data scope.SecretData)
	// prepare reads what spec needs from the cluster. It is optional.
	prepare func(ctx context.Context, s *scope.Scope, in *input) error
	// spec returns the spec of an upstream resource, or the values of a release.
	spec func(in input, kind string) tree
	// connect returns the connection of a managed or adopted datastore, with the name of its Service as the host.
	// It also records in d whether the datastore is ready.
	connect func(ctx context.Context, r reader, d *datastore) (connection.Connection, error)
	// pods and volumes return the labels of a datastore's pods and data volumes.
	pods, volumes func(name string) labels.Set
	// storage returns the size and class that a result of spec requests for the data volumes. They are not checked if
	// storage is nil or the size is empty.
	storage func(spec tree) (size, class string)
}

var drivers = map[servicesv1.Kind]driver{
	servicesv1.KindPostgres:    postgresDriver,
	servicesv1.KindClickHouse:  clickHouseDriver,
	servicesv1.KindRedis:       redisDriver,
	servicesv1.KindMeilisearch: meilisearchDriver,
	servicesv1.KindGateway:     gatewayDriver,
	servicesv1.KindChatUI:      chatUIDriver,
}

// input is what a driver builds a managed datastore from.
type input struct {
	servicesv1.Managed // Name is that of the primary object
	authSecret         string
	overrides          tree
	references         map[servicesv1.Kind]*corev1.Secret
	// revision changes with the referenced connections. Putting it in a pod template restarts the pods.
	revision    string
	bookkeeping []string                   // the annotations that zae sets on an upstream resource
	saltKey     tree                       // selects a gateway's encryption key
	live        *unstructured.Unstructured // the upstream resource, if it exists
	deployed    tree                       // the spec of that resource, or the values of the release
	running     string                     // the version that the datastore ran when it was last ready
	operator    string                     // the installed version of its operator
	namespace   string
	postgres    postgresInput
	assignsIDs  bool // the platform chooses the user and group of each pod
	// legacy omits the fields that earlier versions of zae did not set.
	legacy bool
}

func newInput(s *servicesv1.Service, references map[servicesv1.Ref]*corev1.Secret) (in input, err error) {
	primary := serviceplan.Primary(s)
	in.Managed = *cmp.Or(s.Spec.Managed, &servicesv1.Managed{})
	in.Name = primary.Name
	in.Storage = cmp.Or(in.Storage, serviceplan.DefaultStorage)
	in.authSecret = serviceplan.AuthSecretName(primary)
	in.namespace = s.Namespace
	in.running = cmp.Or(s.Status.Datastore, &servicesv1.Datastore{}).Version
	for _, c := range s.Status.Capabilities {
		if c.Name == serviceplan.Capability(s.Kind) {
			in.operator = upstream.TagVersion(c.InstalledChartVersion)
		}
	}
	in.references = map[servicesv1.Kind]*corev1.Secret{}
	for _, ref := range s.References() {
		in.references[ref.Kind] = references[ref]
		in.revision += references[ref].Annotations[scope.AnnotationRevision]
	}
	if in.Overrides != nil {
		err = utiljson.Unmarshal(in.Overrides.Raw, &in.overrides)
	}
	return in, err
}

// merge applies the user's overrides to defaults. The values in fixed take precedence over both, because the connection
// depends on them.
func (in input) merge(defaults, fixed tree) tree {
	return values.Overlay(values.Overlay(defaults, in.overrides), fixed)
}

func (in input) replicas(fallback int32) int64 { return int64(cmp.Or(in.Instances, fallback)) }

func (in input) withStorageClass(field string, t tree) tree {
	if in.StorageClass != "" {
		t[field] = in.StorageClass
	}
	return t
}

func (in input) pvcSpec() tree {
	return in.withStorageClass("storageClassName", tree{
		"accessModes": []any{"ReadWriteOnce"},
		"resources":   tree{"requests": tree{"storage": in.Storage}},
	})
}

// pvcRequest returns a driver's storage function for a spec that has a PVC's spec at path.
func pvcRequest(path string) func(tree) (size, class string) {
	return func(spec tree) (size, class string) {
		return upstream.StringAt(spec, path+".resources.requests.storage"), upstream.StringAt(spec, path+".storageClassName")
	}
}

const passwordKey = servicesv1.KeyPassword

func (in input) passwordRef() tree { return tree{"name": in.authSecret, "key": passwordKey} }

// restricted returns the security contexts that pass the restricted Pod Security level, for an image whose user is id.
func (in input) restricted(id int64) (pod, container tree) {
	pod = tree{"runAsNonRoot": true, "seccompProfile": tree{"type": "RuntimeDefault"}}
	if !in.assignsIDs {
		pod["runAsUser"] = id
		pod["fsGroup"] = id // makes the volume writable
	}
	return pod, tree{"allowPrivilegeEscalation": false, "capabilities": tree{"drop": []any{"ALL"}}}
}

// restrictedValues adds to a new release's values what its chart's security contexts lack for the restricted level.
func (in input) restrictedValues(defaults tree) tree {
	if !in.hasNewDefaults() {
		return defaults
	}
	return values.Overlay(defaults, tree{
		"podAnnotations":     tree{annotationDefaults: "2"},
		"podSecurityContext": tree{"seccompProfile": tree{"type": "RuntimeDefault"}},
		"securityContext":    tree{"allowPrivilegeEscalation": false},
	})
}

// annotationDefaults numbers the set of defaults that a resource, or the pods of a release, was created with.
const annotationDefaults = "zaentrum.io/defaults"

// hasNewDefaults reports whether defaults apply that would restart the pods of a datastore that was created without them.
func (in input) hasNewDefaults() bool {
	if in.live != nil {
		return in.live.GetAnnotations()[annotationDefaults] != ""
	}
	annotations, _ := in.deployed["podAnnotations"].(tree)
	return in.deployed == nil || annotations[annotationDefaults] != nil
}

func appLabel(name string) labels.Set { return labels.Set{"app": name} }

func instanceLabel(name string) labels.Set { return labels.Set{"app.kubernetes.io/instance": name} }
