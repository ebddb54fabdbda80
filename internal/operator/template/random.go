package template

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// noteWritten remembers the Secrets that may hold the keys of this rendering.
func (r *rendering) noteWritten(ids []manifest.ID) {
	for _, id := range ids {
		if len(r.random[id].Kept) > 0 {
			r.written.Insert(id)
		}
	}
}

// wouldRestoreKey reports whether applying the rendering again would bring back a random key that was since removed.
func (r *rendering) wouldRestoreKey(secrets map[manifest.ID]manifest.Object) bool {
	for id := range r.written {
		live := secrets[id.Unversioned()].Tree
		if slices.ContainsFunc(r.random[id].Kept, func(key string) bool { return !apply.HasSecretValue(live, key) }) {
			return true
		}
	}
	return false
}

func readSecret(ctx context.Context, reader client.Reader, id manifest.ID) (manifest.Object, error) {
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(secretKind)
	err := reader.Get(ctx, client.ObjectKey{Namespace: id.Namespace, Name: id.Name}, live)
	return manifest.Object{Tree: live.Object}, err
}

// setRandom lists the random fields in the status. Differing keys come first, so that they survive truncation.
func (s *statusReport) setRandom(all ...templatesv1.RandomFields) {
	slices.SortStableFunc(all, func(a, b templatesv1.RandomFields) int { return len(b.Differing) - len(a.Differing) })
	s.Random = first(all, maxListed)
	s.RandomOmitted = len(all) - len(s.Random)
}

// reportDifferingKeys adds the copies of keys that differ to the status message.
func (s *statusReport) reportDifferingKeys() {
	secrets := s.rendering.differing
	if len(secrets) == 0 {
		return
	}
	s.MessageRoutine = false
	s.Message += fmt.Sprintf("; a shared key differs in %s; to make its copies equal, see: zae template status %s -n %s",
		summarize(secrets), s.instance.Name, s.instance.Namespace)
}

// reportStayingKeys names the permission without which a key was not replaced.
func (s *statusReport) reportStayingKeys() {
	if cause := s.rendering.keysStay; cause != nil {
		s.MessageRoutine = false
		s.Message += "; kept a former tenant's key or a fixed value: " + cause.Error()
	}
}

// keptPaths returns the kept keys in the syntax of ignoreFields.
func keptPaths(fields templatesv1.RandomFields) (paths []string) {
	for _, key := range fields.Kept {
		paths = append(paths, `data["`+key+`"]`)
	}
	return paths
}
