package serviceplan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	services "zaentrum.io/zae/api/services/v1alpha1"
)

// The kinds of effect.
const (
	EffectData     = "data"
	EffectAccess   = "access"
	EffectOperator = "operator"
	EffectObject   = "object"
	EffectSetting  = "setting"
)

// ServiceEffect is one thing that a change to a service does.
type ServiceEffect struct {
	// Kind is data, access, operator, object or setting.
	Kind string `json:"kind"`
	// Subject is an object as KIND/NAME, or the path of a setting.
	Subject string `json:"subject"`
	Message string `json:"message"`
	// From and To are the values of a setting.
	From string `json:"from,omitempty"`
	To   string `json:"to,omitempty"`
}

func (p *planner) addEffect(kind, subject, message string) {
	p.Effects = append(p.Effects, ServiceEffect{Kind: kind, Subject: subject, Message: message})
}

// listEffects completes a plan that has its steps. current is nil for a creation, and desired is nil for a deletion.
func (p *planner) listEffects(current, desired *services.Service) {
	for _, name := range p.Data {
		p.addEffect(EffectData, name, "deletes the data in "+name)
	}
	if current != nil && desired != nil && shortensRetention(current, desired) {
		p.addEffect(EffectData, "backup.retention", "backups older than "+desired.Spec.Backup.Retention)
	}
	if current != nil {
		p.listAccess(current, desired)
	}
	for _, step := range p.Steps {
		kind, name := EffectObject, step.Kind+"/"+step.Name
		if step.Kind == KindCapability {
			kind = EffectOperator
		}
		if !slices.Contains([]Action{Use, Adopt, Keep, Wait}, step.Action) {
			p.addEffect(kind, name, string(step.Action)+" "+name)
		}
	}
	if desired != nil {
		p.listSettings(cmp.Or(current, &services.Service{}).Spec, desired.Spec)
	}
}

func shortensRetention(current, desired *services.Service) bool {
	from, to := current.Spec.Backup, desired.Spec.Backup
	if from == nil || to == nil || desired.Mode() != services.ModeManaged || Primary(current) != Primary(desired) {
		return false
	}
	return sameArchive(from, to) && retentionDays(to) < retentionDays(from)
}

func sameArchive(a, b *services.Backup) bool {
	return strings.TrimSuffix(a.Destination, "/") == strings.TrimSuffix(b.Destination, "/") && a.Endpoint == b.Endpoint
}

// listAccess reports a change of the NetworkPolicy, which a datastore also loses when it is handed over.
func (p *planner) listAccess(current, desired *services.Service) {
	if current.Mode() != services.ModeManaged {
		return
	}
	datastore, restricted := Primary(current), managed(current).ConsumersOnly
	handedOver := slices.ContainsFunc(p.Steps, func(s Step) bool { return s.Action == HandOver && s.Kind == datastore.Kind && s.Name == datastore.Name })
	toggled := desired != nil && desired.Mode() == services.ModeManaged && managed(desired).ConsumersOnly != restricted
	switch {
	case restricted && (handedOver || toggled):
		p.addEffect(EffectAccess, datastore.String(), "any pod can connect to "+datastore.String()+", instead of only its consumers")
	case toggled:
		p.addEffect(EffectAccess, Primary(desired).String(), "pods other than its consumers can no longer connect to "+Primary(desired).String())
	}
}

func (p *planner) listSettings(before, after services.ServiceSpec) {
	from, to := flatten(before), flatten(after)
	all := maps.Clone(from)
	maps.Copy(all, to)
	for _, path := range slices.Sorted(maps.Keys(all)) {
		if from[path] != to[path] {
			message := fmt.Sprintf("%s: %s → %s", path, cmp.Or(from[path], "not set"), cmp.Or(to[path], "not set"))
			p.Effects = append(p.Effects, ServiceEffect{Kind: EffectSetting, Subject: path, Message: message, From: from[path], To: to[path]})
		}
	}
}

func flatten(spec services.ServiceSpec) map[string]string {
	out := map[string]string{}
	var walk func(path string, value any)
	walk = func(path string, value any) {
		object, ok := value.(map[string]any)
		if !ok {
			out[strings.TrimPrefix(path, ".")] = fmt.Sprint(value)
		}
		for key, child := range object {
			walk(path+"."+key, child)
		}
	}
	tree, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&spec) // decoded from JSON, so it cannot fail
	walk("", tree)
	return out
}
