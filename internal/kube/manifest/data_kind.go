package manifest

// IsDataKind reports whether every object of this kind is data, whatever its name. Addons use it because their keys are
// in their values: a Secret that a chart renders can be rendered again, even if it is named like a datastore's key.
func (id ID) IsDataKind() bool { return ID{APIVersion: id.APIVersion, Kind: id.Kind}.IsData() }
