package serviceplan_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func TestCopyAndRotation(t *testing.T) {
	const (
		managed  = "mode: managed"
		external = "mode: external, external: {secretName: theirs}"
		copying  = ", copyData: true"
		copied   = "stop notes, copy %s, start notes"
	)
	failed := func(s *servicesv1.Service) { s.Status.Copy = &servicesv1.CopyStatus{Phase: servicesv1.CopyFailed} }
	ownDatabase := func(s *servicesv1.Service) { s.Status.UsedBy = []string{serviceplan.APIServer} }
	kind := func(k servicesv1.Kind) func(*servicesv1.Service) { return func(s *servicesv1.Service) { s.Kind = k } }
	for name, test := range map[string]struct {
		published, from, to string // from defaults to published
		edit                func(*servicesv1.Service)
		want                string // part of the steps and warnings, or of the refusal
		absent              string
	}{
		"out":                     {published: managed, to: external + copying, want: fmt.Sprintf(copied, "theirs") + ", delete main", absent: "not copied"},
		"back":                    {published: external, to: managed + copying, want: "create main, " + fmt.Sprintf(copied, "main")},
		"between managed":         {published: managed, to: "managed: {name: new}" + copying, want: "stops addon/notes for the whole copy"},
		"to the same Cluster":     {published: managed, to: "mode: adopt, adopt: {name: main}" + copying, want: "hand-over main", absent: "stop"},
		"added to a held change":  {published: managed, from: external, to: external + copying, want: "copy theirs"},
		"removed from a held one": {published: managed, from: external + copying, to: external, want: "data is not copied"},
		"reverted":                {published: managed, from: external + copying, to: managed + copying, want: "update main", absent: "stop"},
		"retried":                 {published: managed, from: external + copying, to: external + copying + ", copyAttempt: 1", edit: failed, want: "copy theirs"},
		"failed and not retried":  {published: managed, from: external + copying, to: external + copying + ", skipVerify: true", edit: failed, absent: "stop"},
		"between external":        {published: external, to: "mode: external, external: {secretName: other}" + copying, want: "refused: cannot copy between two external"},
		"of another kind":         {published: managed, to: external + copying, edit: kind(servicesv1.KindRedis), want: "refused: zae copies the data of postgres services only"},
		"with a gateway": {published: managed, to: external + copying, want: "refused: gateway/llm uses the database",
			edit: func(s *servicesv1.Service) { s.Status.UsedBy = []string{"gateway/llm"} }},
		"after the switch": {published: external, to: external + copying, want: "too late to copy; to keep Cluster/main",
			edit: func(s *servicesv1.Service) {
				s.Status.Applied = &servicesv1.Applied{Orphans: []servicesv1.ObjectReference{{Kind: "Cluster", Name: "main"}}}
			}},
		"back to the old data": {published: external, to: managed, want: "Cluster/main still has its old data",
			edit: func(s *servicesv1.Service) {
				s.Status.Applied = &servicesv1.Applied{Orphans: []servicesv1.ObjectReference{{Kind: "Cluster", Name: "main"}}}
			}},

		"zae's own, migrated": {published: managed, to: external, edit: ownDatabase, want: "a migration would disconnect zae"},
		"zae's own, rotated":  {published: managed, to: "passwordRevision: 1", edit: ownDatabase, want: "a new password would disconnect zae"},
		"zae's own, reverted": {published: managed, from: external, to: managed, edit: ownDatabase, want: "update main"},
		"zae's own, resized":  {published: managed, to: "managed: {instances: 3}", edit: ownDatabase, want: "update main"},

		"rotation during a migration": {published: managed, from: external, to: external + ", passwordRevision: 1", want: "being created or migrated"},
		"rotation":                    {published: managed, to: managed + ", passwordRevision: 1", want: "rotate main-app, restart notes", absent: "update"},
		"rotation of Redis":           {published: managed, to: "passwordRevision: 1", edit: kind(servicesv1.KindRedis), want: "rotate main-redis-auth, restart main-redis"},
		"rotation of Meilisearch":     {published: managed, to: "passwordRevision: 1", edit: kind(servicesv1.KindMeilisearch), want: "every API key"},
		"rotation of an external":     {published: external, to: external + ", passwordRevision: 1", want: "zae never modifies Secret/theirs"},
		"rotation and migration":      {published: external, to: managed + ", passwordRevision: 1", want: "while the service is being created or migrated"},
	} {
		t.Run(name, func(t *testing.T) {
			published, current, desired := postgres(t, test.published), postgres(t, cmp.Or(test.from, test.published)), postgres(t, test.to)
			current.Status.UsedBy = []string{"addon/notes"}
			if test.edit != nil {
				test.edit(current)
			}
			published.Kind, desired.Kind = current.Kind, current.Kind
			current.Status.Applied = cmp.Or(current.Status.Applied, &servicesv1.Applied{Objects: serviceplan.Desired(published)})
			current.Status.Applied.Target = serviceplan.Target(published)
			plan := serviceplan.Compute(current, desired, nil)
			var parts []string
			for _, step := range plan.Steps {
				parts = append(parts, string(step.Action)+" "+step.Name)
			}
			got := strings.Join(append(parts, plan.Warnings...), ", ")
			if err := cmp.Or(serviceplan.CheckOwnDatabase(current, desired), serviceplan.CheckCopy(current, desired), serviceplan.CheckRotation(current, desired)); err != nil {
				got = "refused: " + err.Error()
			}
			if !strings.Contains(got, test.want) || (test.absent != "" && strings.Contains(got, test.absent)) {
				t.Errorf("got %q, want %q and not %q", got, test.want, test.absent)
			}
		})
	}
}
