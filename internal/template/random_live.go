package template

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Keys relates the random keys of a render to their live values. It is not safe for concurrent use.
type Keys struct {
	random   Random
	all      []*liveKey // sorted by Secret and name
	bySecret map[manifest.ID][]*liveKey
	holders  map[string][]*liveKey // by part, oldest Secret first
	shared   map[string]string     // by part, the value for a new copy
	views    map[string]keyView    // by namespace; see viewFrom
}

// liveKey is a random key with its state in the cluster.
type liveKey struct {
	randomKey
	secret    manifest.ID
	created   time.Time
	inherited bool   // its value may be another instance's, and must stay in its namespace
	foreign   bool   // it is inherited, but cannot be read until its Secret is handed over
	live      string // "" if it is missing
	desired   string
	differing *templatesv1.DifferingKey
}

// Resolve decides the value of each random key of the instance with this key. live holds its Secrets by unversioned ID.
// An empty entry stands for a Secret that has another owner.
func (r Random) Resolve(instance string, live map[manifest.ID]manifest.Object) *Keys {
	k := &Keys{random: r, bySecret: map[manifest.ID][]*liveKey{}, holders: map[string][]*liveKey{}, shared: map[string]string{}}
	for _, id := range r.sortedIDs() {
		secret := live[id.Unversioned()]
		foreign := isForeign(live, id)
		for _, key := range r[id].keys {
			k.add(&liveKey{
				randomKey: key,
				secret:    id,
				live:      decodedKey(secret.Tree, key.name),
				foreign:   foreign,
				created:   secret.Unstructured().GetCreationTimestamp().Time,
				inherited: foreign || FromAnotherInstance(instance, secret.Unstructured().GetAnnotations()),
			})
		}
	}

	// Short parts come first, so that a URL with the wrong password is not copied.
	for _, part := range slices.Backward(slices.SortedFunc(maps.Keys(k.holders), longestFirst)) {
		k.compareCopies(part)
	}

	for _, key := range k.all {
		key.desired = key.live
		if key.live == "" && !key.isHash {
			key.desired = k.newCopy(key)
		}
	}

	for _, key := range k.all {
		if key.isHash {
			key.desired = r[key.secret].hashes.update(key.rendered, key.live, k.nearest(key.secret)...)
		}
	}

	k.buildViews()
	return k
}

func (k *Keys) add(key *liveKey) {
	k.all = append(k.all, key)
	k.bySecret[key.secret] = append(k.bySecret[key.secret], key)
	for _, part := range key.parts {
		k.holders[part] = append(k.holders[part], key)
	}
}

// compareCopies takes the value of a part from the oldest of the instance's own copies, and marks those that differ.
func (k *Keys) compareCopies(part string) {
	slices.SortStableFunc(k.holders[part], func(a, b *liveKey) int {
		return cmp.Or(a.created.Compare(b.created), len(a.rendered)-len(b.rendered))
	})
	copies := slices.DeleteFunc(slices.Clone(k.holders[part]), func(key *liveKey) bool { return key.live == "" || key.differing != nil })
	own := slices.DeleteFunc(slices.Clone(copies), func(key *liveKey) bool { return key.inherited })
	source, value := firstValue(part, slices.Concat(own, copies))
	if source == nil {
		return
	}
	if !source.inherited {
		k.shared[part] = value
	}
	for _, key := range copies {
		if key.holds(part, value) {
			continue
		}
		key.differing = &templatesv1.DifferingKey{Key: key.name}
		if !source.inherited && !isCertificate(part) {
			key.differing.Source = source.secret.String()
		}
	}
}

func firstValue(part string, copies []*liveKey) (source *liveKey, value string) {
	for _, key := range copies {
		if value := key.extract(part, key.live); value != "" {
			return key, value
		}
	}
	return nil, ""
}

func (key *liveKey) holds(part, value string) bool {
	if part == key.rendered {
		return key.live == value
	}
	return containsAny(key.live, formsOf(value))
}

func isCertificate(text string) bool { return strings.Contains(text, "-----BEGIN CERTIFICATE-----") }

// newCopy returns the value for a missing key.
func (k *Keys) newCopy(key *liveKey) string {
	shared := func(part string) string { return k.shared[part] }
	newlyIssued := func(other *liveKey) bool {
		_, copied := other.with(shared)
		return other.live == "" && isCertificate(other.rendered) && !copied
	}
	if strings.Contains(key.rendered, "-----BEGIN ") && slices.ContainsFunc(k.bySecret[key.secret], newlyIssued) {
		return key.rendered // the new certificate matches neither the live CA nor a live private key
	}
	text, _ := key.with(shared)
	return k.random[key.secret].hashes.update(text, "", shared)
}

// maxVersions limits the differing copies against which a hash is verified, because bcrypt is slow.
const maxVersions = 3

// nearest returns the versions of the parts for the hashes in an object, the preferred one first.
func (k *Keys) nearest(id manifest.ID) (versions []partValues) {
	for i := range maxVersions {
		versions = append(versions, func(part string) string {
			values := k.valuesNear(id, part)
			if len(values) == 0 {
				return ""
			}
			return values[min(i, len(values)-1)]
		})
	}
	return versions
}

// valuesNear returns the distinct values of a part in the object itself, or else in its namespace, or else in the
// instance's own Secrets.
func (k *Keys) valuesNear(id manifest.ID, part string) (values []string) {
	scopes := []func(*liveKey) bool{
		func(key *liveKey) bool { return key.secret == id },
		func(key *liveKey) bool { return key.secret.Namespace == id.Namespace },
		func(key *liveKey) bool { return !key.inherited },
	}
	for _, inScope := range scopes {
		for _, key := range k.holders[part] {
			if !inScope(key) {
				continue
			}
			if key.foreign {
				return nil
			}
			if value := key.extract(part, key.desired); value != "" && !slices.Contains(values, value) {
				values = append(values, value)
			}
		}
		if len(values) > 0 {
			break
		}
	}
	return values
}

// Differing returns the Secrets with a key that differs from its copies. It omits inherited ones, which usually do.
func (k *Keys) Differing() (secrets []manifest.ID) {
	for _, key := range k.all {
		if key.differing != nil && !key.inherited {
			secrets = append(secrets, key.secret)
		}
	}
	return slices.Compact(secrets)
}

// Digest changes whenever a key does. It is part of a stored digest, so a change to its computation rolls pods.
func (k *Keys) Digest() string {
	var values []string
	for _, key := range k.all {
		values = append(values, base64Of(key.desired))
	}
	return object.Hash(values)
}

// List is like Random.List, but includes the copies that differ.
func (k *Keys) List() []templatesv1.RandomFields {
	list := k.random.List()
	for i, id := range k.random.sortedIDs() {
		for _, key := range k.bySecret[id] {
			if key.differing != nil {
				list[i].Differing = append(list[i].Differing, *key.differing)
			}
		}
	}
	return list
}
