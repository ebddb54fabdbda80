package random

import (
	"encoding/base64"
	"encoding/hex"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// minLiteral is the length of the shortest result to search for; shorter ones match by accident.
const minLiteral = 8

// wordPattern matches a name, or a key in one of the usual encodings.
var wordPattern = lazy.Regexp(`[A-Za-z0-9+/_-]+`)

// literal is a result as it appears in a field.
type literal struct {
	text string
	// decode returns the result that would appear as another text.
	decode func(string) ([]byte, error)
}

// findLiteral returns the result in value, or nil if value does not have it in a reversible encoding.
func findLiteral(value, drawn string) *literal {
	forms := []literal{
		{drawn, func(text string) ([]byte, error) { return []byte(text), nil }},
		{base64.StdEncoding.EncodeToString([]byte(drawn)), base64.StdEncoding.DecodeString},
		{hex.EncodeToString([]byte(drawn)), hex.DecodeString},
	}
	if decoded, err := base64.StdEncoding.DecodeString(drawn); err == nil { // as with randBytes under data
		encode := func(text string) ([]byte, error) { return base64.StdEncoding.AppendEncode(nil, []byte(text)), nil }
		forms = append(forms, literal{string(decoded), encode})
	}
	for _, form := range forms {
		if value == form.text || (len(form.text) >= minLiteral && strings.Contains(value, form.text)) {
			return &form
		}
	}
	return nil
}

// adoptResults reads the results of unrecorded calls from the deployed fields. It reports whether there were any.
func (k *Keeper) adoptResults(t *trace, r *rendering) (adopted bool) {
	draws := r.draws()
	for _, field := range t.fieldsWithout(k.kept) {
		for _, u := range t.uses[field] {
			_, known := k.kept[u.ID]
			mayBeOfOtherItem := len(u.unnamedItems) > 0 && k.entries[field] != nil
			mayBeOutdated := !k.State.SameInputs && (!u.CreatesKey() || mayBeOfOtherItem)
			found := findLiteral(r.fields[field], draws[u.ID].Result)
			if known || mayBeOutdated || found == nil {
				continue
			}
			deployed := k.counterpart(r.fields[field], k.State.Live[field], found.text, u)
			servesAnotherCall := k.entries[field] != nil && r.contains(deployed)
			drawn, err := found.decode(deployed)
			if err != nil || len(drawn) == 0 || servesAnotherCall {
				continue
			}
			k.kept[u.ID] = render.Draw{Result: string(drawn)}
			adopted = true
		}
	}
	return adopted
}

// counterpart returns what deployed has where rendered has text, or "" if that is uncertain.
func (k *Keeper) counterpart(rendered, deployed, text string, u *use) string {
	if rendered == text || deployed == "" {
		return deployed
	}
	if k.State.SameInputs && len(rendered) == len(deployed) {
		before, _, _ := strings.Cut(rendered, text)
		return deployed[len(before):][:len(text)]
	}
	now := parse(rendered, nil).valuesOf(u.setting)
	old := parse(deployed, nil).valuesOf(u.setting)
	isUnique := !u.inList && len(now) == 1 && len(old) == 1
	if !isUnique || len(now[0]) != len(old[0]) {
		return ""
	}
	unpadded := strings.TrimRight(text, "=")
	before, _, found := strings.Cut(now[0], unpadded)
	if !found || !strings.HasPrefix(old[0], before) {
		return ""
	}
	return old[0][len(before):][:len(unpadded)] + text[len(unpadded):]
}

// substitution keeps a deployed value from which the result cannot be read, such as a hash.
type substitution struct {
	Rendered []byte `json:"rendered"`
	Deployed []byte `json:"deployed"`
	// Annotation, if set, is the only annotation of a pod to which it applies.
	Annotation Field `json:"annotation,omitzero"`
}

func (s substitution) applyToPod(objects manifest.Set) {
	workload, _ := objects.Find(s.Annotation.Object())
	if annotations := podAnnotations(workload); annotations[s.Annotation.Key] == string(s.Rendered) {
		annotations[s.Annotation.Key] = string(s.Deployed)
	}
}

// adoptOutput adds substitutions for the unrecorded fields that still differ from the deployed ones. It reports whether
// there were any.
func (k *Keeper) adoptOutput(t *trace, final *rendering) (adopted bool) {
	for _, field := range t.fieldsWithout(k.kept) {
		rendered := final.fields[field]
		deployed := k.State.Live[field]
		if k.entries[field] != nil || deployed == "" || deployed == rendered {
			continue
		}
		onlyKeys := !slices.ContainsFunc(t.uses[field], func(u *use) bool { return !u.CreatesKey() })
		sameFormat := isWord(rendered) && len(rendered) == len(deployed)
		if k.State.SameInputs || (onlyKeys && sameFormat) {
			k.substitutions[field] = substitutionsFor(rendered, deployed)
			adopted = true
		}
	}
	return adopted
}

// adoptChecksums keeps the pods' deployed checksums until what they cover changes. zae 0.7 kept no keys outside Secrets, so
// it computed their checksums from results that were never deployed. fresh are the fields with an unrecorded result.
func (k *Keeper) adoptChecksums(final *rendering, fresh []Field) {
	at := slices.IndexFunc(fresh, func(f Field) bool { return f.Kind != "Secret" })
	isReplaced := func(f Field) bool { return final.fields[f] != k.State.Live[f] }
	if at < 0 || !k.State.SameInputs || slices.ContainsFunc(fresh, isReplaced) {
		return
	}
	owner := fresh[at]
	for annotation, rendered := range PodChecksums(final.objects) {
		if deployed := k.State.Checksums[annotation]; deployed != "" && deployed != rendered {
			s := substitution{Rendered: []byte(rendered), Deployed: []byte(deployed), Annotation: annotation}
			s.applyToPod(final.objects)
			k.substitutions[owner] = append(k.substitutions[owner], s)
		}
	}
}

// isWord reports whether a value is a single key, without any text around it.
func isWord(value string) bool {
	return wordPattern().FindString(value) == strings.TrimRight(value, "=\n")
}

// substitutionsFor replaces single words if it can, so that the rest of the field still follows its inputs.
func substitutionsFor(rendered, deployed string) (words []substitution) {
	whole := []substitution{{Rendered: []byte(rendered), Deployed: []byte(deployed)}}
	if wordPattern().ReplaceAllString(rendered, "w") != wordPattern().ReplaceAllString(deployed, "w") {
		return whole
	}
	deployedWords := wordPattern().FindAllString(deployed, -1)
	for i, word := range wordPattern().FindAllString(rendered, -1) {
		if word == deployedWords[i] {
			continue
		}
		if len(word) < minLiteral {
			return whole
		}
		words = append(words, substitution{Rendered: []byte(word), Deployed: []byte(deployedWords[i])})
	}
	return words
}

// substitute applies the substitutions to their fields, and to every copy of a value that is long enough to recognize.
func substitute(objects manifest.Set, all map[Field][]substitution) {
	for _, owner := range sortedFields(all) {
		for _, s := range all[owner] {
			if s.Annotation.Key != "" {
				s.applyToPod(objects)
				continue
			}
			replace := strings.NewReplacer(string(s.Rendered), string(s.Deployed)).Replace
			everywhere := len(s.Rendered) >= minLiteral
			editFields(objects, func(field Field, value string) string {
				if everywhere || field == owner {
					return replace(value)
				}
				return value
			})
			if !everywhere {
				continue
			}
			for _, o := range objects {
				for key, part := range publicPart(o) {
					o.Tree[key] = values.MapStrings(part, replace)
				}
			}
		}
	}
}
