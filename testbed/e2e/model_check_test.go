package e2e

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// snapshot is the observed state of all addons in a namespace.
type snapshot struct {
	resources   map[string]resource
	objects     map[string]metav1.Object // labelled objects by kind/name
	secrets     map[string]corev1.Secret
	settings    map[string]string // ConfigMap name → level
	deployments map[string]string // name → image, or "not rolled out"
	jobs        map[string]string // name → image, or "not done"
	checksums   map[string]string // kind/name → checksum of the values
}

func (w *model) snapshot() (*snapshot, error) {
	s := &snapshot{
		resources: map[string]resource{}, objects: map[string]metav1.Object{}, secrets: map[string]corev1.Secret{},
		settings: map[string]string{}, deployments: map[string]string{}, jobs: map[string]string{}, checksums: map[string]string{},
	}
	text, err := w.rest().Get().AbsPath(w.path("")).DoRaw(w.ctx)
	if err != nil {
		return nil, err
	}
	var list struct {
		Items []resource `json:"items"`
	}
	if err := json.Unmarshal(text, &list); err != nil {
		return nil, err
	}
	for _, r := range list.Items {
		s.resources[r.Metadata.Name] = r
	}
	return s, errors.Join(w.listCore(s), w.listWorkloads(s))
}

var labelled = metav1.ListOptions{LabelSelector: "zaentrum.io/addon"}

func (w *model) listCore(s *snapshot) error {
	core := w.client.CoreV1()
	secrets, err := core.Secrets(w.Namespace).List(w.ctx, labelled)
	if err != nil {
		return err
	}
	for _, o := range secrets.Items {
		s.objects["Secret/"+o.Name], s.secrets[o.Name] = &o.ObjectMeta, o
	}
	maps, err := core.ConfigMaps(w.Namespace).List(w.ctx, labelled)
	if err != nil {
		return err
	}
	for _, o := range maps.Items {
		s.objects["ConfigMap/"+o.Name], s.settings[o.Name] = &o.ObjectMeta, o.Data["level"]
	}
	services, err := core.Services(w.Namespace).List(w.ctx, labelled)
	if err != nil {
		return err
	}
	for _, o := range services.Items {
		s.objects["Service/"+o.Name] = &o.ObjectMeta
	}
	accounts, err := core.ServiceAccounts(w.Namespace).List(w.ctx, labelled)
	if err != nil {
		return err
	}
	for _, o := range accounts.Items {
		s.objects["ServiceAccount/"+o.Name] = &o.ObjectMeta
	}
	claims, err := core.PersistentVolumeClaims(w.Namespace).List(w.ctx, labelled)
	if err != nil {
		return err
	}
	for _, o := range claims.Items {
		s.objects["PersistentVolumeClaim/"+o.Name] = &o.ObjectMeta
	}
	return nil
}

func (w *model) listWorkloads(s *snapshot) error {
	deployments, err := w.client.AppsV1().Deployments(w.Namespace).List(w.ctx, labelled)
	if err != nil {
		return err
	}
	for _, o := range deployments.Items {
		s.objects["Deployment/"+o.Name] = &o.ObjectMeta
		s.checksums["Deployment/"+o.Name] = o.Spec.Template.Annotations["zaentrum.io/values-checksum"]
		s.deployments[o.Name] = "not rolled out"
		if o.Status.ObservedGeneration == o.Generation && o.Status.UpdatedReplicas == 1 && o.Status.AvailableReplicas == 1 && o.Status.Replicas == 1 {
			s.deployments[o.Name] = o.Spec.Template.Spec.Containers[0].Image
		}
	}
	jobs, err := w.client.BatchV1().Jobs(w.Namespace).List(w.ctx, labelled)
	if err != nil {
		return err
	}
	for _, o := range jobs.Items {
		s.objects["Job/"+o.Name] = &o.ObjectMeta
		s.checksums["Job/"+o.Name] = o.Spec.Template.Annotations["zaentrum.io/values-checksum"]
		s.jobs[o.Name] = "not done"
		if o.Status.Succeeded == 1 {
			s.jobs[o.Name] = o.Spec.Template.Spec.Containers[0].Image
		}
	}
	return nil
}

// diff returns the first difference between the cluster and the model, or "".
func (w *model) diff() string {
	s, err := w.snapshot()
	if err != nil {
		return err.Error()
	}
	expected := map[string]bool{} // objects that the model accounts for
	for _, m := range w.addons {
		problem := w.diffAddon(m, s, expected)
		if problem == "" {
			problem = w.diffSecrets(m, s, expected)
		}
		if problem == "" {
			problem = diffRecord(m, s, expected)
		}
		if problem != "" {
			return m.name + ": " + problem
		}
	}
	for name := range s.resources {
		if !slices.ContainsFunc(w.addons, func(m *modelAddon) bool { return m.name == name && m.exists }) {
			return "ZaentrumAddon/" + name + " still exists"
		}
	}
	for id, o := range s.objects {
		if !expected[id] {
			return fmt.Sprintf("unexpected %s, labelled for %s and owned by %v", id, o.GetLabels()["zaentrum.io/addon"], o.GetOwnerReferences())
		}
	}
	return ""
}

// diffRecord requires the record of an installed addon. It allows that of any other only beside a kept Secret.
func diffRecord(m *modelAddon, s *snapshot, expected map[string]bool) string {
	id := "ConfigMap/" + recordPrefix + m.name
	installed := m.exists && m.applied != nil
	if installed && s.objects[id] == nil {
		return id + " is missing"
	}
	expected[id] = installed
	for _, secret := range s.secrets {
		if secret.Labels["zaentrum.io/addon"] == m.name && secret.Labels["zaentrum.io/keep"] == "true" {
			expected[id] = true
		}
	}
	return ""
}

// diffAddon compares an addon's resource and applied objects with the model.
func (w *model) diffAddon(m *modelAddon, s *snapshot, expected map[string]bool) string {
	if !m.exists {
		return ""
	}
	r, ok := s.resources[m.name]
	phase := map[bool]string{true: "Planned", false: "Ready"}[m.suspended]
	var finalizers []string
	if m.applied != nil { // it has a PVC
		finalizers = []string{"zaentrum.io/addon-data"}
	}
	switch {
	case !ok:
		return "the resource is gone"
	case r.Metadata.UID != m.uid:
		return "the resource's UID changed"
	case r.Status.Phase != phase || r.Status.ObservedGeneration != r.Metadata.Generation:
		return fmt.Sprintf("phase %s at generation %d of %d, want %s: %s", r.Status.Phase, r.Status.ObservedGeneration, r.Metadata.Generation, phase, r.Status.Message)
	case !slices.Equal(r.Metadata.Finalizers, finalizers) || r.Metadata.DeletionTimestamp != nil:
		return fmt.Sprintf("it has finalizers %v", r.Metadata.Finalizers)
	case m.applied != nil && r.Status.LastAppliedChart.Version != m.applied.version:
		return fmt.Sprintf("last applied version = %q, want %s", r.Status.LastAppliedChart.Version, m.applied.version)
	}
	for _, id := range m.objects(m.applied) {
		expected[id] = true
		o := s.objects[id]
		if o == nil || o.GetDeletionTimestamp() != nil {
			return id + " is missing"
		}
		refs := o.GetOwnerReferences()
		owned := ownedByOnly(refs, m.uid) && metav1.GetControllerOf(o) != nil
		if id == "PersistentVolumeClaim/"+o.GetName() {
			owned = len(refs) == 0 && o.GetAnnotations()["zaentrum.io/owner"] == string(m.uid)+"/"+o.GetName()
		}
		if !owned {
			return fmt.Sprintf("%s has owners %v", id, refs)
		}
	}
	if m.applied == nil {
		return ""
	}
	image := "ghcr.io/example/main:" + m.applied.version
	for what, c := range map[string]struct{ got, want string }{
		"the Deployment's image": {s.deployments[m.name], image},
		"the Job's image":        {s.jobs[m.name+"-migrate"], image},
		"the level":              {s.settings[m.name+"-settings"], m.applied.level},
		"the Job's values":       {s.checksums["Job/"+m.name+"-migrate"], s.checksums["Deployment/"+m.name]},
	} {
		if c.got != c.want {
			return fmt.Sprintf("%s = %s, want %s", what, c.got, c.want)
		}
	}
	if string(s.secrets[m.name+"-env"].Data["token"]) != m.applied.token {
		return "the chart's Secret has the wrong token"
	}
	return ""
}

// diffSecrets compares an addon's values Secrets with the model.
func (w *model) diffSecrets(m *modelAddon, s *snapshot, expected map[string]bool) string {
	for name := range m.kept {
		kept, ok := s.secrets[name]
		if !ok || kept.DeletionTimestamp != nil || kept.Labels["zaentrum.io/keep"] != "true" || len(kept.OwnerReferences) > 0 {
			return fmt.Sprintf("Secret %s is not kept: labels %v, owners %v", name, kept.Labels, kept.OwnerReferences)
		}
		expected["Secret/"+name] = true
	}
	for _, name := range m.replaced {
		if left, ok := s.secrets[name]; ok && left.Labels["zaentrum.io/keep"] != "true" && left.Annotations["zaentrum.io/unreferenced-since"] == "" {
			return "Secret " + name + " is neither kept nor expiring"
		}
		expected["Secret/"+name] = true
	}
	if !m.exists {
		return ""
	}
	owners := func(name string) (*corev1.Secret, string) {
		expected["Secret/"+name] = true
		secret, ok := s.secrets[name]
		switch {
		case !ok || secret.DeletionTimestamp != nil:
			return nil, "Secret " + name + " is gone"
		case m.applied != nil && len(secret.OwnerReferences) > 0, // the data finalizer deletes it
			m.applied == nil && !m.kept[name] && !ownedByOnly(secret.OwnerReferences, m.uid):
			return nil, fmt.Sprintf("Secret %s has owners %v", name, secret.OwnerReferences)
		}
		return &secret, ""
	}
	if _, problem := owners(m.desired.secret); problem != "" {
		return problem
	}
	generated, problem := owners(m.generatedName())
	if problem != "" {
		return problem
	}
	for name, since := range m.unreferenced {
		former, ok := s.secrets[name]
		expected["Secret/"+name] = true
		switch {
		case !ok && time.Since(since) < 10*time.Minute:
			return "Secret " + name + " was deleted before ten minutes had passed"
		case s.resources[m.name].restores(name):
			if former.Annotations["zaentrum.io/unreferenced-since"] != "" {
				return "Secret " + name + " is expiring, although a rollback needs it"
			}
		case ok && former.Annotations["zaentrum.io/unreferenced-since"] == "" && time.Since(since) > 20*time.Second:
			return "Secret " + name + " lacks the unreferenced-since annotation"
		}
	}
	return m.diffGenerated(s, generated.Data)
}

// diffGenerated checks that generated values exist, are unchanged and are deployed.
func (m *modelAddon) diffGenerated(s *snapshot, generated map[string][]byte) string {
	paths := map[string][]string{"1.0.0": {"key"}, "2.0.0": {"key", "second"}}
	for _, path := range paths[m.desired.version] {
		if len(generated[path]) == 0 {
			return "no value was generated for " + path
		}
	}
	for path, was := range m.generated {
		if string(generated[path]) != was {
			return "the generated value of " + path + " changed"
		}
	}
	if m.applied == nil {
		return ""
	}
	for _, path := range paths[m.applied.version] {
		if !bytes.Equal(s.secrets[m.name+"-env"].Data[path], generated[path]) {
			return "the deployed value of " + path + " differs from the generated one"
		}
	}
	return ""
}

func ownedByOnly(refs []metav1.OwnerReference, uid types.UID) bool {
	return len(refs) == 1 && refs[0].UID == uid
}
