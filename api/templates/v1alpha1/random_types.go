package v1alpha1

// RandomFields names the fields of a rendered object that have a random part.
type RandomFields struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name"`

	// Kept are the keys of a Secret that keep their live value. A key that is removed or emptied gets a new one.
	// +listType=atomic
	Kept []string `json:"kept,omitempty"`

	// Recreate is true if the Secret's keys cannot be emptied, so that only its deletion replaces them.
	Recreate bool `json:"recreate,omitempty"`

	// Unkept are the paths of the other fields, which change with the template, its parameters or a kept key.
	// +listType=atomic
	Unkept []string `json:"unkept,omitempty"`
}
