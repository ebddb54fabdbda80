package variables

import (
	"encoding/json"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// versions is the annotation of a pod template. Its keys are sources, as KIND/NAME.
type versions map[string]string

// records is the annotation of a source. Its keys are the names of Deployments.
type records map[string]record

// record describes the variables that one Deployment reads from one source. A render is a hash of a chart's digest and the
// values checksum, both of which are public.
type record struct {
	Version string `json:"version,omitempty"`
	// Previous is the render whose variables had PreviousVersion. A rollback to it restores that version, so that it keeps
	// the pods which the change has not replaced.
	Previous        string `json:"previous,omitempty"`
	PreviousVersion string `json:"previousVersion,omitempty"`
}

// observation is what the next record depends on.
type observation struct {
	// desired and deployed are renders.
	desired, deployed string
	// running is the version in the live pod template.
	running string
	// differs is set if the apply changes a variable in the source.
	differs bool
	// mixed is set if a pod that lists the previous version has started with the current data.
	mixed bool
}

func (r record) next(o observation) record {
	reverts := o.desired == r.Previous
	if reverts && !o.mixed {
		return record{Version: r.PreviousVersion}
	}

	// The same render differs only through drift or a nondeterministic template, which would roll the pods again and again.
	changes := o.differs && o.desired != o.deployed
	if !changes && !reverts {
		return r
	}

	next := record{Version: shortHash(r.Version, o.desired)}
	unfinished := r.Version != o.running || r.Previous == o.deployed
	if !unfinished {
		next.Previous = o.deployed
		next.PreviousVersion = r.Version
	} else if !o.mixed {
		next.Previous = r.Previous
		next.PreviousVersion = r.PreviousVersion
	}
	return next
}

func shortHash(parts ...string) string {
	const length = 12
	return object.Hash(parts)[:length]
}

// encode returns "" for an empty map.
func encode[M versions | records](m M) string {
	if len(m) == 0 {
		return ""
	}
	text, _ := json.Marshal(m) // plain data
	return string(text)
}

// decode returns nil for a missing or invalid annotation.
func decode[M versions | records](text string) (m M) {
	if err := json.Unmarshal([]byte(text), &m); err != nil {
		return nil
	}
	return m
}
