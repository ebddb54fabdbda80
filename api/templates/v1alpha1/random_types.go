package v1alpha1

// RandomFields names the fields of a rendered object that have a random part.
type RandomFields struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name"`

	// Kept are the keys of a Secret that keep their live value. A key that is removed or emptied gets the value of
	// its copies, or else a new one.
	// +listType=atomic
	Kept []string `json:"kept,omitempty"`

	// Recreate is true if the Secret's keys cannot be emptied, so that only its deletion replaces them.
	Recreate bool `json:"recreate,omitempty"`

	// Unkept are the paths of the other fields, which change with the template, its parameters or a kept key.
	// +listType=atomic
	Unkept []string `json:"unkept,omitempty"`

	// Group is the same positive number for the Secrets of an instance that share keys.
	Group int `json:"group,omitempty"`

	// Differing are the kept keys whose live value does not match their copies.
	// +listType=atomic
	Differing []DifferingKey `json:"differing,omitempty"`

	// InheritedFrom is the namespace/name of another instance that had the Secret's keys first.
	InheritedFrom string `json:"inheritedFrom,omitempty"`

	// Fixed are the kept keys that still have the fixed value that they had before they became random.
	// +listType=atomic
	Fixed []string `json:"fixed,omitempty"`
}

// DifferingKey is a key of a Secret that shares a random value with others in the template, but not in the cluster.
type DifferingKey struct {
	Key string `json:"key"`

	// Source names the Secret whose value the key gets if it is emptied. Without one, all copies must be replaced.
	Source string `json:"source,omitempty"`
}
