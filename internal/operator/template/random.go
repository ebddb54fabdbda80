package template

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// preserveLiveValues makes the applier keep the ignored fields and the random keys of Secrets.
func (p *pass) preserveLiveValues() {
	// The cluster outlives the pass, so its functions must not refer to p.
	ignored := p.ignored
	ignoreFields := p.template.Spec.IgnoreFields
	random := p.state.rendered.random

	p.cluster.Preserve = nil
	if len(ignored)+len(random) > 0 {
		p.cluster.Preserve = exceptMarks(func(want, live map[string]any) {
			ignored.Preserve(want, live)
			random.Preserve(want, live)
		})
	}
	p.cluster.Replaceable = func(want, live manifest.Object) bool {
		return template.Replaceable(want, live, ignoreFields)
	}
}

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

// useLiveKeys makes the desired objects agree with the live keys. If the cached render would bring back a removed key or
// its checksum, it draws new random values instead, and the pass must end.
func (p *pass) useLiveKeys(ctx context.Context) (redrawn bool, _ error) {
	last := &p.state.rendered
	secrets := map[manifest.ID]manifest.Object{}
	for _, o := range p.observed.Owned {
		if object.IsSecret(o.Tree) {
			secrets[o.QualifiedID().Unversioned()] = o
		}
	}

	if err := p.readKeys(ctx, secrets); err != nil {
		return false, err
	}
	if err := p.keys.findReturning(ctx, secrets); err != nil {
		return false, err
	}

	restored := template.WithKeys(p.instance.Key(), secrets, p.keys.returning)
	var keys *template.Keys
	var digest string
	if last.random.NeedsLiveKeys() {
		keys = last.random.Resolve(p.instance.Key(), restored)
		digest = keys.Digest()
	}

	outdated := last.keys != "" && last.keys != digest && last.random.HasFieldsOutsideKeys()
	if outdated {
		p.state.drift = driftBackoff{} // following a new key is not a correction of drift
	}
	if outdated || last.wouldRestoreKey(secrets) {
		*last = p.newRendering(ctx, last.inputs)
		p.requeue(0)
		return true, nil
	}

	last.keys = digest
	if keys == nil {
		p.setRandom(withFormerOwners(p.instance.Key(), last.random.List(), restored)...)
	} else {
		last.differing = keys.Differing()
		p.setRandom(withFormerOwners(p.instance.Key(), keys.List(), restored)...)
		p.stabilizeRandomFields(keys)
	}

	p.keys.restore()
	return false, nil
}

// withFormerOwners sets InheritedFrom, and returns the list.
func withFormerOwners(instance string, list []templatesv1.RandomFields, secrets map[manifest.ID]manifest.Object) []templatesv1.RandomFields {
	for i, fields := range list {
		id := manifest.ID{APIVersion: secretKind.Version, Kind: fields.Kind, Namespace: fields.Namespace, Name: fields.Name}
		former := template.FormerOwner(instance, secrets[id.Unversioned()].Unstructured().GetAnnotations())
		if len(fields.Kept) > 0 && former != instance {
			list[i].InheritedFrom = former
		}
	}
	return list
}

// readKeys replaces the cached Secrets, which hold only digests, with those from the API server, if their values are needed
// or a key seems to be missing. The Secret of another owner gets an empty entry, because its keys must not be copied.
func (p *pass) readKeys(ctx context.Context, secrets map[manifest.ID]manifest.Object) error {
	random := p.state.rendered.random
	copiesDeployed := p.status.Applied && random.HasFieldsOutsideKeys()
	needsValues := random.NeedsLiveKeys()
	for id, fields := range random {
		needed := (needsValues && fields.HasKeys()) || lacksKeys(secrets[id.Unversioned()], fields)
		if !needed {
			continue
		}
		secret, err := p.readSecret(ctx, id)
		_, cached := secrets[id.Unversioned()]
		awaitsGrant := apierrors.IsForbidden(err) && !cached && !copiesDeployed // the same render may grant the permission
		if apierrors.IsNotFound(err) || awaitsGrant {
			delete(secrets, id.Unversioned())
			continue
		}
		if err != nil {
			return apply.RequestError(err, "get %s", id)
		}
		live := secret.Unstructured()
		secrets[id.Unversioned()] = manifest.Object{}
		if p.cluster.Ownership.Controls(p.owner, id, live) || p.cluster.Ownership.Adopts(p.owner, live) {
			secrets[id.Unversioned()] = secret
		}
	}
	return nil
}

func lacksKeys(secret manifest.Object, fields template.RandomObject) bool {
	return slices.ContainsFunc(fields.Generated, func(key string) bool { return template.LacksKey(secret, key) })
}

func (r *reconciler) readSecret(ctx context.Context, id manifest.ID) (manifest.Object, error) {
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(secretKind)
	err := r.live.Get(ctx, client.ObjectKey{Namespace: id.Namespace, Name: id.Name}, live)
	return manifest.Object{Tree: live.Object}, err
}

// setRandom lists the random fields in the status. Differing keys come first, so that they survive truncation.
func (p *pass) setRandom(all ...templatesv1.RandomFields) {
	slices.SortStableFunc(all, func(a, b templatesv1.RandomFields) int { return len(b.Differing) - len(a.Differing) })
	p.status.Random = first(all, maxListed)
	p.status.RandomOmitted = len(all) - len(p.status.Random)
}

// reportDifferingKeys adds the copies of keys that differ to the status message.
func (p *pass) reportDifferingKeys() {
	secrets := p.state.rendered.differing
	if len(secrets) == 0 {
		return
	}
	p.status.MessageRoutine = false
	p.status.Message += fmt.Sprintf("; a shared key differs in %s; to make its copies equal, see: zae template status %s -n %s",
		summarize(secrets), p.instance.Name, p.instance.Namespace)
}

// keptPaths returns the kept keys in the syntax of ignoreFields.
func keptPaths(fields templatesv1.RandomFields) (paths []string) {
	for _, key := range fields.Kept {
		paths = append(paths, `data["`+key+`"]`)
	}
	return paths
}
