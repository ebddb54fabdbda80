package random

import "slices"

// Transfer is what an addon needs to use the random keys of another copy of its chart.
type Transfer struct {
	// Entries replace those of the addon's record. They contain secrets.
	Entries Record
	// Unmatched are the other copy's fields that have no counterpart with a random key.
	Unmatched []Field
}

// TransferFrom returns the entries of source whose keys r lacks, under the names of r's objects. names returns the names that
// an object of source may have in r, in order of preference.
func (r Record) TransferFrom(source Record, names func(string) []string) Transfer {
	transfer := Transfer{Entries: Record{}}
	own := r.entries()
	theirs := source.entries()
	for _, field := range sortedFields(theirs) {
		candidates := names(field.Name)
		i := slices.IndexFunc(candidates, func(name string) bool { return own[Field{field.Kind, name, field.Key}] != nil })
		if i < 0 {
			transfer.Unmatched = append(transfer.Unmatched, field)
			continue
		}

		counterpart := Field{field.Kind, candidates[i], field.Key}
		if own[counterpart].hasResultsOf(theirs[field]) {
			continue
		}
		renamed := *theirs[field]
		renamed.Name = counterpart.Name
		transfer.Entries[recordKey(counterpart)] = encode(renamed)
	}
	return transfer
}

func (e *entry) hasResultsOf(other *entry) bool {
	isMissing := func(theirs *result) bool {
		return !slices.ContainsFunc(e.Results, func(own *result) bool { return own.ID == theirs.ID })
	}
	return !slices.ContainsFunc(other.Results, isMissing)
}
