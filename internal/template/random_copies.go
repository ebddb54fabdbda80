package template

import (
	"strings"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// keyView holds the keys for the fields outside Secret data, in one namespace.
type keyView struct {
	live     *strings.Replacer
	withheld []string // the forms of the rendered keys whose live value must not be copied there
}

// buildViews creates a view for each namespace with an inherited key, and one under "" for all other objects.
func (k *Keys) buildViews() {
	k.views = map[string]keyView{"": k.newView("")}
	for _, key := range k.all {
		if _, found := k.views[key.secret.Namespace]; key.inherited && !found {
			k.views[key.secret.Namespace] = k.newView(key.secret.Namespace)
		}
	}
}

func (k *Keys) viewFrom(namespace string) keyView {
	if view, found := k.views[namespace]; found {
		return view
	}
	return k.views[""]
}

// newView prefers the keys that were inherited with the namespace. Of other copies that differ, it takes the first by
// name, as earlier versions did.
func (k *Keys) newView(namespace string) keyView {
	chosen := map[string]*liveKey{}
	for _, key := range k.all {
		if chosen[key.rendered] == nil && key.inherited && key.secret.Namespace == namespace {
			chosen[key.rendered] = key
		}
	}
	for _, key := range k.all {
		if chosen[key.rendered] == nil && !key.inherited {
			chosen[key.rendered] = key
		}
	}
	values := substitution{}
	var withheld []string
	for _, key := range k.all {
		source := chosen[key.rendered]
		if source != nil && !source.foreign {
			values.addCopyable(key.rendered, source.desired)
		} else if len(key.rendered) >= minCopiedKey {
			withheld = append(withheld, formsOf(key.rendered)...)
		}
	}
	return keyView{live: values.replacer(), withheld: withheld}
}

// Apply writes the keys, their copies and their hashes to a rendered object, which must have no stringData. It leaves an
// inherited key to Random.Preserve, so that a Secret that is deleted meanwhile is not recreated with it.
func (k *Keys) Apply(o manifest.Object) {
	id := o.QualifiedID()
	for _, key := range k.bySecret[id] {
		preserved := key.inherited && key.live != "" && !key.isHash
		if key.desired != key.rendered && !preserved {
			object.Child(o.Tree, "data")[key.name] = base64Of(key.desired)
		}
	}
	fields := k.random[id]
	live := k.viewFrom(id.Namespace).live
	for _, path := range fields.copies {
		if text, isString := path.get(o.Tree).(string); isString {
			path.replace(o.Tree, live.Replace(text))
		}
	}
	for _, path := range fields.unkept {
		if text, isString := path.get(o.Tree).(string); isString {
			path.replace(o.Tree, fields.hashes.update(live.Replace(text), "", k.nearest(id)...))
		}
	}
}

// KeepWithheld keeps what a live object has in place of the keys that Apply must not copy to it. It reports whether it
// changed want.
func (k *Keys) KeepWithheld(want, live map[string]any) (changed bool) {
	id := manifest.Object{Tree: want}.QualifiedID()
	withheld := k.viewFrom(id.Namespace).withheld
	for _, path := range k.random[id].copies {
		text, _ := path.get(want).(string)
		deployed, _ := path.get(live).(string)
		for _, form := range withheld {
			if value := (randomText{rendered: text, parts: withheld}).extract(form, deployed); value != "" {
				text = strings.ReplaceAll(text, form, value)
				path.replace(want, text)
				changed = true
			}
		}
	}
	return changed
}
