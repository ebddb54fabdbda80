package wrap

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/values"
)

// attempt is a change and its render.
type attempt struct {
	change change
	got    outcome
}

// avoidRefusals changes one value at a time, for as long as that leaves fewer refusals.
func (s *search) avoidRefusals(ctx context.Context) error {
	for len(s.current.refusals()) > 0 {
		helpful, err := s.findHelpful(ctx)
		if err != nil {
			return err
		}
		before := len(s.settings)
		for _, a := range helpful {
			got, err := s.try(ctx, a.change) // again, because an earlier change may have made it unnecessary
			if err != nil {
				return err
			}
			if s.hasFewerRefusals(got) && s.isHarmless(got) {
				s.adoptSwitch(a.change, got)
			}
		}
		if len(s.settings) == before {
			break
		}
	}
	return nil
}

// dropIneffectiveSwitches keeps only the switches that end an object's refusal. The author must correct any other object
// anyway, and may then need the part that was turned off, such as a migration that reads the same missing Secret.
func (s *search) dropIneffectiveSwitches(ctx context.Context) error {
	refused := s.current.refusedObjects()
	if len(refused) == 0 {
		return nil
	}
	before := len(s.settings)
	for _, one := range s.switches {
		others := except(s.settings, change{one})
		got, err := s.render(ctx, others)
		if err != nil {
			return err
		}
		if s.isHarmless(got) && refused.IsSuperset(got.refusedObjects()) {
			s.settings = others
			s.current = got
		}
	}
	if len(s.settings) == before || len(s.rejected) == 0 {
		return nil
	}
	_, err := s.findHelpful(ctx) // the rejected changes were tried with the dropped switches
	return err
}

// findHelpful returns the harmless changes that avoid a refusal, starting with those that remove the least.
func (s *search) findHelpful(ctx context.Context) (helpful []attempt, err error) {
	helpful, s.rejected, err = s.trySwitches(ctx, s.hasFewerRefusals)
	return helpful, err
}

// trySwitches returns the single changes that reach a goal. The harmless ones start with those that remove the least.
func (s *search) trySwitches(ctx context.Context, goal func(outcome) bool) (harmless, rejected []attempt, _ error) {
	candidates, err := s.candidateSwitches(ctx)
	if err != nil {
		return nil, nil, err
	}
	for _, one := range candidates {
		c := change{one}
		got, err := s.try(ctx, c)
		if err != nil {
			return nil, nil, err
		}
		if !goal(got) {
			continue
		}
		if s.isHarmless(got) && s.mayApply(c) {
			harmless = append(harmless, attempt{c, got})
		} else {
			rejected = append(rejected, attempt{c, got})
		}
	}
	slices.SortStableFunc(harmless, func(a, b attempt) int { return b.got.size() - a.got.size() })
	return harmless, rejected, nil
}

// switchToDeployment adopts a harmless change that turns the application into a Deployment. That is progress even if
// it adds refusals, because only the pod of an allowed kind is checked.
func (s *search) switchToDeployment(ctx context.Context) (switched bool, _ error) {
	isDeployment := func(o outcome) bool {
		application, found := o.server(s.application)
		return found && application.ID().Kind == "Deployment"
	}
	if s.application == "" || isDeployment(s.current) {
		return false, nil
	}

	harmless, _, err := s.trySwitches(ctx, isDeployment)
	if err != nil {
		return false, err
	}
	if len(harmless) == 0 {
		return false, nil
	}
	s.adoptSwitch(harmless[0].change, harmless[0].got)
	return true, nil
}

// adoptSwitch adopts a change that avoids a refusal.
func (s *search) adoptSwitch(c change, got outcome) {
	s.adopt(c, got, "otherwise refused: "+s.avoidedBy(got))
	s.switches = append(s.switches, c...)
}

func (s *search) hasFewerRefusals(got outcome) bool {
	return len(got.ValuesErrors) == 0 && len(got.refusals()) < len(s.current.refusals())
}

func (s *search) avoidedBy(got outcome) string {
	var avoided []string
	for _, f := range s.current.refusals() {
		if !slices.Contains(got.Findings, f) {
			avoided = append(avoided, f.Kind+" ("+f.Rule+")")
		}
	}
	return joinSorted(avoided)
}

// size counts the fields of the objects whose kinds are allowed.
func (o outcome) size() (fields int) {
	for _, object := range o.Objects {
		if !slices.ContainsFunc(o.Findings, func(f guard.Finding) bool { return f.Rule == "allowed-kind" && f.Kind == object.ID().Kind }) {
			for range values.All(object.Tree) {
				fields++
			}
		}
	}
	return fields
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

// describeRefusals lists what blocks the plan, each with its remedy.
func (s *search) describeRefusals(final outcome) []string {
	all := append([]string{}, final.ValuesErrors.Strings()...)
	for _, f := range guard.Refused(final.Findings) {
		all = append(all, f.Rule+": "+f.String()+s.remedy(f)+cmp.Or(s.databaseRemedy(f), s.harmfulRemedy(f)))
	}
	return all
}

const claimYAML = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %q}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}`

func (s *search) remedy(f guard.Finding) string {
	switch f.Rule {
	case "allowed-kind", "no-crds":
		if f.Name == s.application {
			return "; an addon can never contain it. Use a version of the chart that renders a Deployment, or run its image with --image and --data"
		}
		return "; an addon can never contain it"
	case "own-claims":
		if claim := s.refusedClaim(f); claim != "" {
			return fmt.Sprintf("; add the PVC to the wrapper, as templates/%s.yaml: "+claimYAML, claim, claim)
		}
	case "no-existing-volume":
		if strings.HasSuffix(f.Path, ".storageClassName") {
			return "; in values.yaml, set " + s.emptyStorageClasses() + " to null or to the name of a StorageClass"
		}
	case "own-secrets", "own-config-maps", "own-service-account":
		return "; add that object to the wrapper's templates"
	case "primary-service":
		return "; turn on the chart's Service and pass --update, or add one with port 80 to the wrapper's templates"
	}
	return "; see zae addon explain " + f.Rule
}

// emptyStorageClasses names the values that may render an empty storageClassName.
func (s *search) emptyStorageClasses() string {
	var names []string
	for _, path := range s.activePaths() {
		if strings.HasPrefix(last(path), "storageClass") && values.At[any](s.defaults, path...) == "" {
			names = append(names, values.JoinPath(path))
		}
	}
	return cmp.Or(strings.Join(names, " or "), "the chart's value for the storage class")
}

func (s *search) refusedClaim(f guard.Finding) string {
	w, _ := s.current.server(f.Name)
	for i, volume := range values.At[[]any](w.pod(), "volumes") {
		if strings.Contains(f.Path, fmt.Sprintf(".volumes[%d].", i)) {
			return values.At[string](volume, "persistentVolumeClaim", "claimName")
		}
	}
	return ""
}

// harmfulRemedy names a change that avoids a refusal at the cost of storage, which only the author may accept.
func (s *search) harmfulRemedy(f guard.Finding) string {
	if f.Rule == "own-claims" {
		return ""
	}
	before, _ := s.current.server(f.Name)
	for _, a := range s.rejected {
		if _, serves := a.got.endpointOf(s.application); !serves || slices.Contains(a.got.Findings, f) {
			continue
		}
		after, remains := a.got.server(f.Name)
		lost := before.storageMissingFrom(after)
		switch {
		case len(lost) > 0 && remains:
			return fmt.Sprintf(". With %s it passes, but loses %s at each restart", a.change, joinSorted(lost))
		case len(lost) > 0:
			return fmt.Sprintf(". If the application works without it, set %s", a.change)
		}
	}
	return ""
}
