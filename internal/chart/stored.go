package chart

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
)

// Charts without a registry have OCI references, which every released CRD, client and trust policy accepts. Their host is
// under .alt, the top-level domain for names outside the DNS, and is never contacted.
const (
	InternalHost = "zae.alt"
	// BuiltinRepository is the location of the charts that are embedded in zae.
	BuiltinRepository = "oci://" + InternalHost + "/builtin"
	// LocalRepository is the location of the charts that users upload.
	LocalRepository = "oci://" + InternalHost + "/local"
)

const (
	// MaxStoredBytes limits an archive that is stored in the cluster. In base64, it fits an API request.
	MaxStoredBytes = 512 << 10
	// StoredKey is the archive's key in the binaryData of its ConfigMap.
	StoredKey = "chart.tgz"
	// LabelStored set to "true" marks that ConfigMap.
	LabelStored = "zaentrum.io/stored-chart"
)

// IsBuiltin reports whether a reference names a chart of the built-in catalog.
func IsBuiltin(ref string) bool { return strings.HasPrefix(ref, BuiltinRepository+"/") }

// IsLocal reports whether a reference names an uploaded chart.
func IsLocal(ref string) bool { return strings.HasPrefix(ref, LocalRepository+"/") }

// IsInternal reports whether a reference names a chart that has no registry.
func IsInternal(ref string) bool { return IsBuiltin(ref) || IsLocal(ref) }

// DisplayOrigin returns "built-in" or "uploaded" for a chart without a registry, and otherwise its DisplayRef.
func DisplayOrigin(ref string) string {
	switch {
	case IsBuiltin(ref):
		return "built-in"
	case IsLocal(ref):
		return "uploaded"
	}
	return DisplayRef(ref)
}

// LocalSource returns the source under which an uploaded archive is installed.
func LocalSource(a *Archive) (v1alpha1.ChartSource, error) {
	if err := checkStorable(a.Bytes); err != nil {
		return v1alpha1.ChartSource{}, err
	}
	summary, err := Summarize(a)
	if err != nil {
		return v1alpha1.ChartSource{}, err
	}
	src, err := Source(LocalRepository+"/"+strings.ToLower(summary.Name), summary.Version, a.Digest)
	if err != nil {
		return src, invalidChart("", "Chart.yaml: the name or the version is missing or invalid")
	}
	return src, nil
}

func checkStorable(archive []byte) error {
	if len(archive) <= MaxStoredBytes {
		return nil
	}
	return fault.New(fault.TooLarge, "the chart archive has %d KiB, and the limit for storing one in the cluster is %d KiB",
		(len(archive)+1023)>>10, MaxStoredBytes>>10).
		WithHint("exclude files in .helmignore, or publish it with zae addon push CHART oci://registry/path")
}

// StoredName returns the name of the ConfigMap that holds an addon's archive. Without a digest, it returns the prefix that
// all archives of that version share. The name depends on the reference, so an upload cannot pose as a chart from a
// location that the trust policy allows.
func StoredName(addon string, src v1alpha1.ChartSource) string {
	location := sha256.Sum256([]byte(DisplayRef(src.Ref) + "\x00" + src.Version))
	return fmt.Sprintf("%schart-%x-%.16s", v1alpha1.ValuesObjectPrefix(addon), location[:12], strings.TrimPrefix(src.Digest, "sha256:"))
}

// StoredObject returns the ConfigMap that holds an addon's archive. It has no owner, because it is created before the
// addon. The operator deletes it once no revision needs it.
func StoredObject(namespace, addon string, src v1alpha1.ChartSource, archive []byte) (*corev1.ConfigMap, error) {
	if err := checkStorable(archive); err != nil {
		return nil, err
	}
	if got := DigestOf(archive); got != src.Digest {
		return nil, fault.New(fault.Digest, "chart %s does not match digest %s (got %s)", DisplayRef(src.Ref), src.Digest, got)
	}
	return &corev1.ConfigMap{
		APIVersion: "v1", Kind: "ConfigMap",
		Namespace:  namespace,
		Name:       StoredName(addon, src),
		Labels:     map[string]string{v1alpha1.LabelAddon: addon, LabelStored: "true"},
		Immutable:  new(true),
		BinaryData: map[string][]byte{StoredKey: archive},
	}, nil
}

type storedKey struct{}

// WithStored makes the fetches in ctx use an archive instead of the registry's. The digest and the trust policy are still
// checked.
func WithStored(ctx context.Context, archive string) context.Context {
	return context.WithValue(ctx, storedKey{}, archive)
}

// StoredIn returns the archive that was passed to WithStored, or "".
func StoredIn(ctx context.Context) string {
	archive, _ := ctx.Value(storedKey{}).(string)
	return archive
}
