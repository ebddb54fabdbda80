package apitype

// ImageUpdate is an addon whose image either has newer tags or could not be checked.
type ImageUpdate struct {
	Name string `json:"name"`
	// The deployed image, which the inputs image.repository and image.tag select.
	Image string `json:"image"`
	// The path of the input that sets the tag.
	TagInput string `json:"tagInput"`
	// The tags of the same form with a higher version, newest first.
	Newer []string `json:"newer,omitempty"`
	// The tool that manages the addon's spec, if any. The tag must be changed there.
	ManagedBy string `json:"managedBy,omitempty"`
	// Why no tag can be compared, for a tag such as latest.
	Skip string `json:"skip,omitempty"`
	// Why the tags cannot be listed.
	Error string `json:"error,omitempty"`
}
