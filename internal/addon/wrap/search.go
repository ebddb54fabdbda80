package wrap

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// search changes one value at a time, for as long as that leaves fewer refusals.
type search struct {
	check    func(context.Context, map[string]any) (*engine.Checked, error)
	defaults map[string]any
	settings []Setting
	current  outcome
}

// outcome is one render.
type outcome struct {
	objects  manifest.Set
	errors   values.Errors
	refusals []guard.Finding // of objects; the wrapper itself satisfies the rules for the chart
}

func (s *search) try(ctx context.Context, more ...Setting) (outcome, error) {
	checked, err := s.check(ctx, treeOf(slices.Concat(s.settings, more)))
	if err != nil {
		return outcome{}, err
	}
	refusals := slices.DeleteFunc(guard.Refused(checked.Findings), func(f guard.Finding) bool { return f.Kind == guard.ChartKind })
	return outcome{checked.Objects, checked.ValuesErrors, refusals}, nil
}

func (s *search) run(ctx context.Context) (err error) {
	if s.current, err = s.try(ctx); err != nil {
		return err
	}
	if len(s.current.errors) > 0 {
		return fault.New(fault.Chart, "the chart does not render: %s", s.current.errors[0]).
			WithHint("pass the values that it requires with --set or --values, as you would to Helm; they are written to values.yaml")
	}
	for len(s.current.refusals) > 0 {
		helpful, err := s.findHelpful(ctx)
		if err != nil {
			return err
		}
		before := len(s.settings)
		for _, setting := range helpful {
			if err := s.adopt(ctx, setting); err != nil {
				return err
			}
		}
		if len(s.settings) == before {
			break
		}
	}
	return nil
}

// findHelpful returns the settings that improve the current outcome, starting with those that remove the least.
func (s *search) findHelpful(ctx context.Context) (helpful []Setting, _ error) {
	sizes := map[string]int{}
	for _, setting := range candidates(s.defaults, treeOf(s.settings)) {
		got, err := s.try(ctx, setting)
		if err != nil {
			return nil, err
		}
		if got.improves(s.current) {
			helpful, sizes[values.JoinPath(setting.Path)] = append(helpful, setting), got.size()
		}
	}
	slices.SortStableFunc(helpful, func(a, b Setting) int { return sizes[values.JoinPath(b.Path)] - sizes[values.JoinPath(a.Path)] })
	return helpful, nil
}

// adopt keeps a setting if it still helps.
func (s *search) adopt(ctx context.Context, setting Setting) error {
	got, err := s.try(ctx, setting)
	if err != nil || !got.improves(s.current) {
		return err
	}
	var avoided []string
	for _, f := range s.current.refusals {
		if !slices.Contains(got.refusals, f) {
			avoided = append(avoided, f.Kind+" ("+f.Rule+")")
		}
	}
	setting.Reason = strings.Join(slices.Compact(slices.Sorted(slices.Values(avoided))), ", ")
	for _, o := range s.current.objects {
		replaced := slices.ContainsFunc(got.objects, func(other manifest.Object) bool {
			return other.ID().Name == o.ID().Name && (other.ID() == o.ID() || podSpec(other) != nil && podSpec(o) != nil)
		})
		if !replaced && (podSpec(o) != nil || o.ID().IsDataKind()) {
			setting.dropped = append(setting.dropped, o.ID().String())
		}
	}
	s.settings, s.current = append(s.settings, setting), got
	return nil
}

// improves reports whether an outcome has fewer refusals than another, and still has the application and its storage.
func (o outcome) improves(before outcome) bool {
	losesApplication := findPrimary(o.objects) == nil && findPrimary(before.objects) != nil
	losesStorage := !hasStorage(o.objects) && hasStorage(before.objects) && countWorkloads(o.objects) == countWorkloads(before.objects)
	return len(o.errors) == 0 && len(o.refusals) < len(before.refusals) && !losesApplication && !losesStorage
}

// size counts the fields of the objects whose kinds are allowed.
func (o outcome) size() (fields int) {
	for _, object := range o.objects {
		if !slices.ContainsFunc(o.refusals, func(f guard.Finding) bool { return f.Rule == "allowed-kind" && f.Kind == object.ID().Kind }) {
			for range values.All(object.Tree) {
				fields++
			}
		}
	}
	return fields
}

// candidates returns the changes to try. It skips the values that are set already, or belong to a part that is turned off.
func candidates(defaults, set map[string]any) (all []Setting) {
	current := values.Merge(values.CloneTree(defaults), values.CloneTree(set))
	for _, path := range values.LeafPaths(current) {
		value, _ := values.Get(current, path)
		_, isSet := values.Get(set, path)
		if other := alternative(path[len(path)-1], value); other != nil && !isSet && !isDisabled(current, path) {
			all = append(all, Setting{Path: path, Value: other})
		}
	}
	return all
}

func isDisabled(tree map[string]any, path []string) bool {
	for i := 1; i < len(path); i++ {
		if enabled, _ := values.Get(tree, append(path[:i:i], "enabled")); enabled == false {
			return true
		}
	}
	return false
}

// alternative returns the value that may avoid a refusal, or nil.
func alternative(key string, value any) any {
	switch value {
	case true:
		return false
	case "LoadBalancer", "NodePort":
		return "ClusterIP"
	case "StatefulSet":
		return "Deployment"
	case "statefulset":
		return "deployment"
	}
	namesKind := slices.Contains([]string{"kind", "resourceType", "workloadType"}, key)
	if namesKind && value == "" {
		return "Deployment"
	}
	return nil
}
