package guard

import (
	"fmt"
	"slices"
	"strings"
)

// AllowList holds the IDs of the rules that an admin has downgraded to warnings. It implements pflag.Value for
// --allow-rule, and must never be filled from a chart or its values.
type AllowList []string

// AllowableIDs returns the sorted IDs that an AllowList accepts.
func AllowableIDs() []string {
	var ids []string
	for _, r := range Rules() {
		if r.Allowable {
			ids = append(ids, r.ID)
		}
	}
	slices.Sort(ids)
	return ids
}

// Set validates and adds comma-separated rule IDs.
func (a *AllowList) Set(ids string) error {
	for id := range strings.FieldsSeq(strings.ReplaceAll(ids, ",", " ")) {
		switch r, ok := RuleByID(id); {
		case !ok:
			return fmt.Errorf("unknown rule %q; choose from: %s", id, strings.Join(AllowableIDs(), ", "))
		case r.Level == Refuse && !r.Allowable:
			return fmt.Errorf("rule %q cannot be allowed; choose from: %s", id, strings.Join(AllowableIDs(), ", "))
		}
		*a = append(*a, id)
	}
	return nil
}

// String returns the comma-separated IDs.
func (a AllowList) String() string { return strings.Join(a, ",") }

// Type returns the placeholder for flag help.
func (AllowList) Type() string { return "ID" }

// Apply downgrades the findings of allowed rules in place and returns found. It ignores IDs that are not allowable.
func (a AllowList) Apply(found []Finding) []Finding {
	for _, id := range a {
		r, _ := RuleByID(id)
		for i := range found {
			if r.Allowable && found[i].Rule == id {
				found[i].Level = Warn
			}
		}
	}
	return found
}
