package random

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/render"
)

// Record holds an entry for each random field, and a snapshot of the last render, as JSON. Its keys are valid in a
// Secret, and none is the path of an input. Results are never removed, so a rollback finds its keys.
type Record map[string]string

const (
	recordPrefix = ".random."
	// maxRevisions is the largest spec.revisionHistoryLimit.
	maxRevisions = 50
)

// IsRecordKey reports whether a key of the generated values belongs to the Record.
func IsRecordKey(key string) bool { return strings.HasPrefix(key, recordPrefix) }

// DescribeKeys names the random fields among the keys of the generated values.
func DescribeKeys(keys []string) (names []string) {
	for _, key := range keys {
		if !IsRecordKey(key) || key == snapshotKey {
			continue
		}
		parts := strings.Split(strings.TrimPrefix(key, recordPrefix), "_")
		if apiVersions[parts[0]] == "" {
			parts = append([]string{"Secret"}, parts...)
		}
		if len(parts) > 2 {
			key = Field{parts[0], parts[1], strings.Join(parts[2:], "_")}.String()
		}
		names = append(names, key)
	}
	return names
}

// recordKey is unambiguous, because the name of an object has no underscore or capital letter.
func recordKey(f Field) string {
	key := recordPrefix + strings.TrimPrefix(f.Kind+"_", "Secret_") + f.Name + "_" + f.Key
	if len(validation.IsConfigMapKey(key)) > 0 {
		return fmt.Sprintf("%s%x", recordPrefix, sha256.Sum256([]byte(key)))
	}
	return key
}

// digest must not change, because its results are stored.
func digest(parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:6])
}

// entry is the stored form of a field.
type entry struct {
	Kind          string         `json:"kind,omitempty"` // Secret by default
	Name          string         `json:"secret"`
	Key           string         `json:"key"`
	Results       []*result      `json:"results"`
	Substitutions []substitution `json:"substitutions,omitempty"`
}

// result is the stored form of a use.
type result struct {
	// ID is the same wherever one call's result is stored.
	ID       string `json:"id,omitempty"`
	Function string `json:"function"`
	Site     string `json:"site"`
	setting
	Places []string `json:"places,omitempty"`
	// Revisions are the tags of the revisions that used the result, oldest first.
	Revisions []string `json:"revisions,omitempty"`
	Args      string   `json:"args,omitempty"`
	Value     []byte   `json:"value"`
	// Output is the key as the field contains it. It is empty for what can be computed or issued again.
	Output []byte `json:"output,omitempty"`
}

func (r *result) isIn(value string) bool {
	return len(r.Output) > 0 && strings.Contains(value, string(r.Output))
}

// isDamaged reports whether replaying a result would give an empty key, or would match no call and so replace the key.
func (r *result) isDamaged() bool {
	if r == nil || len(r.Value) == 0 {
		return true
	}
	return r.Args == "" && !render.Call{Function: r.Function}.CreatesKey()
}

// entries returns the valid entries.
func (r Record) entries() map[Field]*entry {
	all := map[Field]*entry{}
	for key, text := range r {
		e := &entry{}
		if key == snapshotKey || json.Unmarshal([]byte(text), e) != nil {
			continue
		}
		field := Field{cmp.Or(e.Kind, "Secret"), e.Name, e.Key}
		if recordKey(field) != key || len(e.Results) == 0 || slices.ContainsFunc(e.Results, (*result).isDamaged) {
			continue
		}
		for i, stored := range e.Results {
			if stored.ID == "" {
				stored.ID = digest(key, fmt.Sprint(i), string(stored.Value))
			}
		}
		all[field] = e
	}
	return all
}

// Fields returns the fields that have or had a random part.
func (r Record) Fields() []Field { return sortedFields(r.entries()) }

// Secrets returns the strings to redact.
func (r Record) Secrets() (secrets []string) {
	for _, e := range r.entries() {
		for _, stored := range e.Results {
			secrets = append(secrets, string(stored.Value), string(stored.Output))
		}
		for _, s := range e.Substitutions {
			secrets = append(secrets, string(s.Deployed))
		}
	}
	slices.Sort(secrets)
	return slices.DeleteFunc(secrets, func(secret string) bool { return len(secret) < minLiteral })
}

// updatedEntries returns the entries of the traced fields, with the results of final last.
func (k *Keeper) updatedEntries(t *trace, final *rendering, recalled map[render.CallID]*result) map[Field]*entry {
	entries := map[Field]*entry{}
	nonce := rand.Text()
	for field, uses := range t.uses {
		earlier := slices.Clone(cmp.Or(k.entries[field], &entry{}).Results)
		var results []*result
		for i, u := range uses {
			draw := k.kept[u.ID]
			if draw.Result == "" { // a kept result has led the template past this call
				continue
			}

			origin := cmp.Or(recalled[u.ID], &result{ID: digest(nonce, fmt.Sprint(u.ID))})
			tag := k.revision().tag(i)
			var tags []string
			if at := slices.IndexFunc(earlier, func(r *result) bool { return r.isCopyOf(origin, u.Path) }); at >= 0 {
				tags = slices.DeleteFunc(slices.Clone(earlier[at].Revisions), func(other string) bool { return other == tag })
				earlier = slices.Delete(earlier, at, at+1)
			}

			tags = append(tags, tag)
			results = append(results, &result{
				ID:        origin.ID,
				Function:  u.Function,
				Site:      u.ID.Site,
				setting:   u.setting,
				Places:    u.places,
				Revisions: tags[max(0, len(tags)-maxRevisions):],
				Args:      draw.Args,
				Value:     []byte(draw.Result),
				Output:    []byte(t.outputOf(u, field, final, draw.Result)),
			})
		}

		if len(results) > 0 {
			entries[field] = &entry{field.Kind, field.Name, field.Key, slices.Concat(earlier, results), k.substitutions[field]}
		}
	}

	return entries
}

func (r *result) isCopyOf(origin *result, path string) bool {
	if r.isLegacy() {
		return bytes.Equal(r.Value, origin.Value)
	}
	return r.ID == origin.ID && r.Path == path
}

// outputOf returns the key of a use as final has it, or else the smallest known text around it. It returns "" for a
// certificate, a password hash, and what only derives from a key in another field.
func (t *trace) outputOf(u *use, field Field, final *rendering, drawn string) string {
	value := final.fields[field]
	if found := findLiteral(value, drawn); found != nil && u.CreatesKey() && !t.isIssued(u, field) {
		return found.text
	}
	output := value
	tokens := tokensOf(value)
	hasTracedTokens := len(tokens) == len(tokensOf(t.first.fields[field]))
	if hasTracedTokens && u.token < len(tokens) {
		output = tokens[u.token]
	}
	if strings.HasSuffix(output, "PRIVATE KEY-----") {
		return output
	}
	if t.isIssued(u, field) {
		return ""
	}
	for _, other := range final.fields {
		if len(drawn) >= minLiteral && findLiteral(other, drawn) != nil {
			return ""
		}
	}
	return output
}

// isIssued reports whether the token of a use comes from a function that issues a certificate or a password hash.
func (t *trace) isIssued(u *use, field Field) bool {
	return slices.ContainsFunc(t.uses[field], func(other *use) bool { return other.token == u.token && !other.CreatesKey() })
}
