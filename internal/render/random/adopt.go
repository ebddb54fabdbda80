package random

import (
	"encoding/base64"
	"encoding/hex"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// minLiteral is the length of the shortest result to search for; shorter ones match by accident.
const minLiteral = 8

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

// adoptResults reads the results of unrecorded calls from the deployed fields.
func (k *Keeper) adoptResults(t *trace, first *rendering) {
	live := Fields(k.State.Live)
	for _, field := range sortedFields(t.uses) {
		for _, u := range t.uses[field] {
			_, known := k.kept[u.ID]
			mayBeOutdated := !u.CreatesKey() && !k.State.SameInputs
			found := findLiteral(first.fields[field], u.Result)
			if known || mayBeOutdated || found == nil {
				continue
			}
			drawn, err := found.decode(k.counterpart(first.fields[field], live[field], found.text))
			if err == nil && len(drawn) > 0 {
				k.kept[u.ID] = render.Draw{Result: string(drawn)}
			}
		}
	}
}

// counterpart returns what deployed has where rendered has text, or "" if that is uncertain.
func (k *Keeper) counterpart(rendered, deployed, text string) string {
	if rendered == text {
		return deployed
	}
	before, after, _ := strings.Cut(rendered, text)
	if k.State.SameInputs && len(rendered) == len(deployed) {
		return deployed[len(before):][:len(text)]
	}
	lineStart := "\n" + before[strings.LastIndex(before, "\n")+1:]
	if strings.Count("\n"+rendered, lineStart) != 1 || strings.Count("\n"+deployed, lineStart) != 1 {
		return ""
	}
	_, rest, _ := strings.Cut("\n"+deployed+"\n", lineStart)
	delimiter := (after + "\n")[:1]
	if candidate, _, _ := strings.Cut(rest, delimiter); len(candidate) == len(text) {
		return candidate
	}
	return ""
}

// substitution keeps a deployed value from which the result cannot be read, such as a hash.
type substitution struct {
	Rendered []byte `json:"rendered"`
	Deployed []byte `json:"deployed"`
}

// adoptOutput adds substitutions for the unrecorded fields that still differ from the deployed ones. It reports whether
// there were any.
func (k *Keeper) adoptOutput(t *trace, final *rendering, entries map[Field]entry, fresh []Field) (adopted bool) {
	live := Fields(k.State.Live)
	for _, field := range fresh {
		rendered := final.fields[field]
		deployed := live[field]
		if _, recorded := entries[field]; recorded || deployed == "" || deployed == rendered {
			continue
		}
		onlyKeys := !slices.ContainsFunc(t.uses[field], func(u use) bool { return !u.CreatesKey() })
		sameFormat := isWord(rendered) && len(rendered) == len(deployed)
		if k.State.SameInputs || (onlyKeys && sameFormat) {
			k.substitutions[field] = substitutionsFor(rendered, deployed)
			adopted = true
		}
	}
	return adopted
}

// substitutionsFor replaces single words if it can, so that the rest of the field still follows its inputs.
func substitutionsFor(rendered, deployed string) (words []substitution) {
	whole := []substitution{{[]byte(rendered), []byte(deployed)}}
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
		words = append(words, substitution{[]byte(word), []byte(deployedWords[i])})
	}
	return words
}

// substitute applies the substitutions to their fields, and to every copy of a value that is long enough to recognize.
func substitute(objects manifest.Set, all map[Field][]substitution) {
	for _, owner := range sortedFields(all) {
		for _, s := range all[owner] {
			replace := strings.NewReplacer(string(s.Rendered), string(s.Deployed)).Replace
			everywhere := len(s.Rendered) >= minLiteral
			for _, o := range objects {
				editData(o, func(field Field, value string) string {
					if everywhere || field == owner {
						return replace(value)
					}
					return value
				})
				if !everywhere {
					continue
				}
				for key, part := range publicPart(o) {
					o.Tree[key] = values.MapStrings(part, replace)
				}
			}
		}
	}
}
