package template

import (
	"encoding/json"
	"slices"
	"strings"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// shownRandom limits the objects that each list of random fields shows without --all.
const shownRandom = 3

// randomOf returns the random fields of a result, without secrets in their names.
func randomOf(result template.Result) []templates.RandomFields {
	list := result.Random.List()
	for i, fields := range list {
		list[i].Kept = redactAll(fields.Kept, result)
		list[i].Unkept = redactAll(fields.Unkept, result)
	}
	return list
}

// printRandom names the fields with a random part, and explains what happens to them.
func printRandom(p *ui.Printer, flags clusterFlags, list []templates.RandomFields, all bool) {
	var kept, unkept []string
	for _, fields := range list {
		object := manifest.ID{Kind: fields.Kind, Namespace: fields.Namespace, Name: fields.Name}.String()
		if len(fields.Kept) > 0 {
			kept = append(kept, object+": "+strings.Join(fields.Kept, ", "))
		}
		if len(fields.Unkept) > 0 {
			unkept = append(unkept, object+": "+fault.JoinFirst(fields.Unkept))
		}
	}
	section := func(title string, lines []string, hint string) {
		if !all {
			lines = display.LimitLines(lines, shownRandom)
		}
		var effects []effect.Effect
		for _, line := range lines {
			effects = append(effects, effect.Effect{Message: line, Hint: hint})
		}
		planview.PrintEffects(p, title, effects)
	}
	if at := slices.IndexFunc(list, func(f templates.RandomFields) bool { return len(f.Kept) > 0 }); at >= 0 {
		section("Random keys, which are written once and then no longer follow the parameters", kept, replaceHint(flags, list[at]))
	}
	section("Random fields that change with the template, its parameters or a kept key", unkept,
		"a new value does not match a kept key; to keep one, move it to a Secret or add it to the Template's ignoreFields")
}

// replaceHint replaces all random keys of a Secret, because they may belong together, as a certificate and its key do.
func replaceHint(flags clusterFlags, secret templates.RandomFields) string {
	if secret.Recreate {
		return "to replace them, delete their Secret: " + flags.commandLine("kubectl", "delete", "secret", secret.Name, "-n", secret.Namespace)
	}
	data := map[string]string{}
	for _, key := range secret.Kept {
		data[key] = ""
	}
	patch, _ := json.Marshal(map[string]any{"data": data}) // strings always encode
	return "to replace keys, empty them: " + flags.commandLine("kubectl", "patch", "secret", secret.Name, "-n", secret.Namespace, "-p", string(patch))
}
