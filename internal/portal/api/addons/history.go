package addons

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/values"
)

// maxHistoryValuesBytes limits the values in one history response, because clients limit the size of a response.
const maxHistoryValuesBytes = 4 << 20

// History serves GET /api/portal/addon-charts/{name}/history.
func (s *Service) History(c *httpx.Call, _ httpx.Empty) (apitype.History, error) {
	out := apitype.History{Name: c.Name, Installs: []apitype.Install{}}
	r, err := s.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return out, err
	}

	// Values can be large, so only those of a revision and its predecessor are held at a time.
	history := r.Addon.Status.History
	specDigest := v1alpha1.ValuesDigest(r.Addon.Spec.Values)
	var pair []v1alpha1.Installation
	load := func(i int) {
		if i < len(history) {
			revision := history[i]
			_ = s.loadValues(c.Ctx, &r.Addon, specDigest, &revision) // they are reported as left out; only restoring them is an error
			pair = append(pair, revision)
		}
	}

	load(0)
	foundDesired := false
	remainingBytes := maxHistoryValuesBytes
	for i := range history {
		load(i + 1)
		revision := pair[0]
		isDesired := !foundDesired && len(differences(&r.Addon, revision)) == 0
		foundDesired = foundDesired || isDesired

		if revision.Values != nil {
			remainingBytes -= len(revision.Values.Raw)
		}
		overLimit := revision.Values != nil && remainingBytes < 0
		if overLimit {
			revision.Values = nil
			revision.ValuesLeftOut = true
		}

		item, err := apiInstall(c.Name, revision)
		if err != nil {
			return out, err
		}
		item.Desired = isDesired
		item.ValuesStored = overLimit
		item.Changes = latestChanges(c.Name, pair, "values: not recorded")
		out.Installs = append(out.Installs, item)
		pair = slices.Delete(pair, 0, 1)
	}

	return out, nil
}

func apiInstall(name string, revision v1alpha1.Installation) (apitype.Install, error) {
	tree, err := encodedFields(name, revision.Values)
	if err != nil {
		return apitype.Install{}, err
	}
	return apitype.Install{
		Revision:      revision.Revision,
		Chart:         revision.Chart,
		Values:        tree,
		ValuesLeftOut: revision.ValuesLeftOut,
		SecretRefs:    cluster.SecretRefs(revision.ValuesFrom),
		InstalledAt:   revision.InstalledAt,
		Ready:         revision.Ready,
		ChartVersion:  revision.ChartVersion,
		ValuesFrom:    revision.ValuesFrom,
		ChangedBy:     authorOf(revision),
		RollbackTo:    revision.RollbackTo,

		AppVersion:       plan.AppVersion(revision.AppImage, revision.AppVersion),
		RestoredBackup:   revision.RestoredBackup,
		ChangedSecrets:   revision.ChangedSecrets,
		UnchangedSecrets: revision.UnchangedSecrets,
	}, nil
}

// encodedFields returns values for a response. Each field stays JSON, since a decoded tree can take twenty times the memory.
func encodedFields(name string, stored *runtime.RawExtension) (map[string]any, error) {
	var fields map[string]json.RawMessage
	if stored != nil && json.Unmarshal(stored.Raw, &fields) != nil {
		return nil, fault.New(fault.Cluster, "cannot decode the values of addon %s", name)
	}
	tree := make(map[string]any, len(fields))
	for key, field := range fields {
		tree[key] = field
	}
	return tree, nil
}

// authorOf returns who made a revision, or "" if that is unknown. The API names its user. So its own field manager appears
// only after a write that left no manager behind, such as the deletion of a field with kubectl.
func authorOf(revision v1alpha1.Installation) string {
	if revision.ChangedBy == string(cluster.FieldManager) {
		return ""
	}
	return revision.ChangedBy
}

// LoadValues fills in the values that the status leaves out of a revision, from the spec or from the revision's
// ConfigMaps. They stay left out if they were not recorded or no longer exist.
func (s *Service) LoadValues(ctx context.Context, a *v1alpha1.ZaentrumAddon, revision *v1alpha1.Installation) error {
	return s.loadValues(ctx, a, v1alpha1.ValuesDigest(a.Spec.Values), revision)
}

// loadValues is LoadValues with the digest of the spec's values, which is costly for large ones.
func (s *Service) loadValues(ctx context.Context, a *v1alpha1.ZaentrumAddon, specDigest string, revision *v1alpha1.Installation) error {
	if !revision.ValuesLeftOut || len(revision.ValuesConfigMaps) == 0 {
		return nil
	}
	if revision.ValuesDigest == specDigest {
		revision.Values = a.Spec.Values
		revision.ValuesLeftOut = false
		return nil
	}

	var parts [][]byte
	for _, name := range revision.ValuesConfigMaps {
		if !strings.HasPrefix(name, v1alpha1.ValuesObjectPrefix(a.Name)) {
			return nil
		}

		var stored corev1.ConfigMap
		err := s.Cluster.API.Get(ctx, client.ObjectKey{Namespace: s.Cluster.Namespace, Name: name}, &stored)
		if apierrors.IsNotFound(err) {
			return nil
		}
		if err != nil {
			return cluster.Fault(err, "read ConfigMap "+name)
		}

		parts = append(parts, stored.BinaryData[v1alpha1.RevisionValuesKey])
	}

	raw, err := values.Decompress(parts)
	if err != nil {
		return nil //nolint:nilerr // damaged values count as not recorded
	}

	stored := &runtime.RawExtension{Raw: raw}
	isCanonical := chart.DigestOf(raw) == revision.ValuesDigest // the usual case, which needs no decoding
	if isCanonical || revision.HasValues(stored) {
		revision.Values = stored
		revision.ValuesLeftOut = false
	}
	return nil
}
