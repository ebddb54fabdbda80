package chart

import (
	"errors"
	"slices"

	"zaentrum.io/zae/internal/fault"
)

// UnverifiedError is the cause of a fault with the code Unverified. It holds the refused archive, for a caller that has
// already deployed it and must keep maintaining it.
type UnverifiedError struct{ Archive *Archive }

func (e *UnverifiedError) Error() string { return e.Archive.Signature.String() }

// AllowDeployed takes the result of a fetch, and returns a refused archive if it has one of the deployed digests. Refusing
// it would not stop what runs from it, only its maintenance.
func AllowDeployed(a *Archive, err error, deployed ...string) (*Archive, error) {
	if refused, ok := errors.AsType[*UnverifiedError](err); ok && slices.Contains(deployed, refused.Archive.Digest) {
		return refused.Archive, nil
	}
	return a, err
}

// FetchMaintained calls fetch with the digest pin, which may be empty. If the trust policy refuses the result, it falls
// back to the deployed archive, provided that it was fetched under the same reference and version.
func FetchMaintained(pin, deployed string, fetch func(digest string) (*Archive, error)) (*Archive, error) {
	a, err := fetch(pin)
	a, err = AllowDeployed(a, err, deployed)
	if fault.CodeOf(err) != fault.Unverified || pin != "" || deployed == "" {
		return a, err
	}
	previous, previousErr := fetch(deployed)
	if previous, previousErr = AllowDeployed(previous, previousErr, deployed); previousErr != nil {
		return nil, err
	}
	kept := *previous
	kept.superseded = true
	return &kept, nil
}

// TrustWarning returns what users must know about the trust policy's result for an archive that is in use, or "".
func (a *Archive) TrustWarning() string {
	switch {
	case a.superseded:
		return "keeping the deployed chart, because its version was published again with content that is not verified"
	case a.Uncovered:
		return "the chart is not verified: no rule of the trust policy matches it"
	case a.Signature.Refused():
		return "the deployed chart is still maintained, but is " + a.Signature.String()
	case a.Signature != nil && !a.Signature.Verified:
		return "the chart is " + a.Signature.String()
	}
	return ""
}
