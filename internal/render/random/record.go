package random

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/render"
)

// Record holds an entry for each random field, as JSON. Its keys are valid in a Secret, and none is the path of an input.
// Entries are never removed, so a rollback finds its keys.
type Record map[string]string

const recordPrefix = ".random."

// IsRecordKey reports whether a key of the generated values belongs to the Record.
func IsRecordKey(key string) bool { return strings.HasPrefix(key, recordPrefix) }

// DescribeKey names the field that a key of the Record belongs to.
func DescribeKey(key string) string {
	secret, name, found := strings.Cut(strings.TrimPrefix(key, recordPrefix), "_")
	if !found {
		return key
	}
	return Field{secret, name}.String()
}

// recordKey is unambiguous, because the name of a Secret has no underscore.
func recordKey(f Field) string {
	key := recordPrefix + f.Secret + "_" + f.Key
	if len(validation.IsConfigMapKey(key)) > 0 {
		return fmt.Sprintf("%s%x", recordPrefix, sha256.Sum256([]byte(key)))
	}
	return key
}

// entry is the stored form of a field.
type entry struct {
	Secret        string         `json:"secret"`
	Key           string         `json:"key"`
	Results       []result       `json:"results"`
	Substitutions []substitution `json:"substitutions,omitempty"`
}

// result is the stored form of a call.
type result struct {
	Function string `json:"function"`
	Site     string `json:"site"`
	Label    string `json:"label,omitempty"`
	Args     string `json:"args,omitempty"`
	Value    []byte `json:"value"`
	// Output is a key as the field contains it, if that is known.
	Output []byte `json:"output,omitempty"`
}

func decodeEntry(text string) (entry, bool) {
	var e entry
	if json.Unmarshal([]byte(text), &e) != nil {
		return entry{}, false
	}
	return e, len(e.Results) > 0 && !slices.ContainsFunc(e.Results, result.isDamaged)
}

// isDamaged reports whether replaying a result would give an empty key, or would match no call and so replace the key.
func (r result) isDamaged() bool {
	createsKey := render.Call{Function: r.Function}.CreatesKey()
	derivesFromArgs := r.Args != ""
	return len(r.Value) == 0 || (!createsKey && !derivesFromArgs)
}

// entries returns the valid entries.
func (r Record) entries() (all []entry) {
	for _, key := range slices.Sorted(maps.Keys(r)) {
		if e, valid := decodeEntry(r[key]); valid {
			all = append(all, e)
		}
	}
	return all
}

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
	return slices.DeleteFunc(secrets, func(secret string) bool { return len(secret) < minLiteral })
}

// StoredKeys returns the keys that a render has taken from the record, each with the first field that contains it.
func (o Outcome) StoredKeys() map[string]Field {
	keys := map[string]Field{}
	for _, e := range slices.Backward(o.Record.entries()) {
		field := Field{e.Secret, e.Key}
		for _, stored := range e.Results {
			if len(stored.Output) > 0 && !slices.Contains(o.New, field) {
				keys[string(stored.Output)] = field
			}
		}
	}
	return keys
}

// record returns the entries with the results of final.
func (k *Keeper) record(t *trace, final *rendering, entries map[Field]entry) Record {
	record := Record{}
	for field, uses := range t.uses {
		e := entry{Secret: field.Secret, Key: field.Key, Results: slices.Clone(entries[field].Results), Substitutions: k.substitutions[field]}
		for _, u := range uses {
			draw := k.kept[u.ID]
			if draw.Result == "" { // a kept result has led the template past this call
				continue
			}
			current := result{Function: u.Function, Site: u.ID.Site, Label: u.label, Args: draw.Args, Value: []byte(draw.Result)}
			if u.CreatesKey() {
				current.Output = []byte(k.outputOf(final, field, draw.Result))
			}
			if u.slot < 0 {
				e.Results = append(e.Results, current)
				continue
			}
			// If a chart merges two keys into one, the other stays for a rollback.
			superseded := draw.Args == "" && string(e.Results[u.slot].Value) != draw.Result
			if !superseded {
				e.Results[u.slot] = current
			}
		}
		if len(e.Results) == 0 {
			continue
		}
		encoded, _ := json.Marshal(e) // cannot fail
		record[recordKey(field)] = string(encoded)
	}
	return record
}

// outputOf returns a result as a field contains it. It returns "" if that is unknown, or if the field only derives from
// a key in another one.
func (k *Keeper) outputOf(final *rendering, field Field, drawn string) string {
	value := final.fields[field]
	if found := findLiteral(value, drawn); found != nil {
		return found.text
	}
	for _, other := range final.fields {
		if findLiteral(other, drawn) != nil {
			return ""
		}
	}
	if isWord(value) {
		return value
	}
	for _, s := range k.substitutions[field] {
		if strings.Contains(value, string(s.Deployed)) {
			return string(s.Deployed)
		}
	}
	return ""
}

// isWord reports whether a value is a single key, without any text around it.
func isWord(value string) bool {
	return wordPattern().FindString(value) == strings.TrimRight(value, "=\n")
}
