package serviceplan

// FieldError is a refusal that one field of the spec causes.
type FieldError struct {
	// Path is relative to the spec, such as managed.version.
	Path string
	Err  error
}

func (e *FieldError) Error() string { return e.Err.Error() }
func (e *FieldError) Unwrap() error { return e.Err }

// inField attributes err, which may be nil, to a field.
func inField(path string, err error) error {
	if err == nil {
		return nil
	}
	return &FieldError{Path: path, Err: err}
}
