package prune

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// kinds holds the manifests of the tests, without their metadata.
var kinds = map[string]string{
	"namespace":    "apiVersion: v1, kind: Namespace",
	"pvc":          "apiVersion: v1, kind: PersistentVolumeClaim",
	"database":     "apiVersion: services.zaentrum.io/v1alpha1, kind: PostgresCluster",
	"config":       "apiVersion: v1, kind: ConfigMap",
	"key":          "apiVersion: v1, kind: Secret, data: {key: eA==}",
	"limits":       "apiVersion: v1, kind: LimitRange",
	"quota":        "apiVersion: v1, kind: ResourceQuota, spec: {hard: {pods: 1}}",
	"secret-quota": "apiVersion: v1, kind: ResourceQuota, spec: {hard: {count/secrets: 1}}",
	"policy":       "apiVersion: networking.k8s.io/v1, kind: NetworkPolicy",
	"denial":       "apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, spec: {podSelector: {}}",
	"opening":      "apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, spec: {podSelector: {}, ingress: [{}]}",
	"binding":      "apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding",
	"role":         "apiVersion: rbac.authorization.k8s.io/v1, kind: Role",
	"crew":         "apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, subjects: [{kind: Group, name: crew}]",
	"operators": "apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, " +
		"subjects: [{kind: Group, name: crew}, {kind: ServiceAccount, name: controller, namespace: zae}]",
	"project": "apiVersion: argoproj.io/v1alpha1, kind: AppProject, " +
		"spec: {destinations: [{namespace: a}], roles: [{name: owner, groups: [crew], policies: [all], jwtTokens: [{id: ci}]}]}",
	"child": "apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance",
}

// marks holds the annotations that a description can add.
var marks = map[string]map[string]string{
	"key":     {template.AnnotationKeys: "key"},
	"orphan":  {templatesv1.AnnotationDeletionPolicy: "Orphan"},
	"delete":  {templatesv1.AnnotationDeletionPolicy: "Delete"},
	"adopted": {templatesv1.AnnotationAdopted: "true"},
	"grant":   {templatesv1.AnnotationGrant: "true"},
}

// objects returns the live objects of a description such as "abc/namespace a/key.orphan". Each letter before a slash is
// a namespace. The name starts with one of the kinds, and may continue with marks. "owned" makes a/config its owner.
func objects(t *testing.T, description string) (set manifest.Set) {
	t.Helper()
	for word := range strings.FieldsSeq(description) {
		namespaces, name, _ := strings.Cut(word, "/")
		for namespace := range strings.SplitSeq(namespaces, "") {
			set = append(set, liveObject(t, namespace, name))
		}
	}
	return set
}

func liveObject(t *testing.T, namespace, name string) manifest.Object {
	t.Helper()
	parts := strings.Split(name, ".")
	metadata := fmt.Sprintf("name: %s, namespace: %q", name, namespace)
	if parts[0] == "namespace" {
		metadata = fmt.Sprintf("name: %q", namespace)
	}
	set, err := template.DecodeFile(name, fmt.Appendf(nil, "{%s, metadata: {%s}}", kinds[parts[0]], metadata))
	if err != nil {
		t.Fatal(err)
	}

	annotations := map[string]string{}
	for _, part := range parts {
		maps.Copy(annotations, marks[part])
	}
	live := set[0].Unstructured()
	live.SetAnnotations(annotations)
	live.SetUID(types.UID(namespace + "/" + name))
	if slices.Contains(parts, "owned") {
		live.SetOwnerReferences([]metav1.OwnerReference{{UID: "a/config"}})
	}
	return set[0]
}

// scene describes the objects of an instance.
type scene struct {
	mode               Mode
	rendered, obsolete string
	beneath            string // the objects of a/child
	handedOver, failed string
	created            string // rendered, but not yet live
	rootDeleted        bool
	keepsData          bool
	dataLeftIn         string // a namespace
	orphaned           string // a Namespace that a relative has orphaned
	isChild, heldAbove bool
	appliedOnce        bool
	ignored            string // a path
}

func (c scene) observe(t *testing.T) Situation {
	t.Helper()
	instance := &templatesv1.TemplateInstance{UID: "instance"}
	if c.isChild || c.heldAbove {
		instance.Labels = map[string]string{templatesv1.LabelOwner: "parent"}
		metav1.SetMetaDataAnnotation(&instance.ObjectMeta, templatesv1.AnnotationOwner, "zae/parent")
	}
	if c.heldAbove {
		metav1.SetMetaDataAnnotation(&instance.ObjectMeta, templatesv1.AnnotationRetired, "parent"+templatesv1.RetiredHeldSuffix)
	}
	if c.appliedOnce {
		metav1.SetMetaDataAnnotation(&instance.ObjectMeta, templatesv1.AnnotationCheckpoint, `{"uid": "instance", "appliedOnce": 1}`)
	}
	ignored, err := ignore.Parse(strings.Fields(c.ignored))
	if err != nil {
		t.Fatal(err)
	}

	child := &templatesv1.TemplateInstance{UID: "a/child"}
	child.Labels = map[string]string{templatesv1.LabelOwner: "instance"}
	list := func(*templatesv1.TemplateInstance) (manifest.Set, error) { return objects(t, c.beneath), nil }
	family := template.NewFamily([]*templatesv1.TemplateInstance{child}, list)
	family.HandedOver = template.UnversionedIDs(objects(t, c.handedOver))
	family.RootDeleted = c.rootDeleted || c.keepsData
	family.KeepsData = c.keepsData

	s, err := Observe(c.mode, Inventory{
		Instance: instance,
		Family:   family,
		Owned:    objects(t, c.rendered+" "+c.obsolete),
		Obsolete: objects(t, c.obsolete),
		Rendered: template.QualifiedIDs(objects(t, c.rendered)),
		Failed:   sets.New(template.QualifiedIDs(objects(t, c.failed))...),
		Desired:  objects(t, c.rendered+" "+c.created),
		Ignored:  ignored,

		DataLeftIn:          sets.New(strings.Fields(c.dataLeftIn)...),
		ControllerNamespace: "zae",
		IsOrphanedNamespace: func(name string) bool { return name == c.orphaned },
	})
	if err != nil {
		t.Fatal(err)
	}
	s.Now = now
	s.GracePeriod = time.Minute
	s.BrakeWindow = 10 * time.Minute
	return s
}

// reasons returns those of a plan, without immediate repetitions.
func reasons(plan Plan) string {
	var list []string
	for _, d := range plan.Decisions {
		list = append(list, string(d.Reason))
	}
	return strings.Join(slices.Compact(list), " ")
}
