// Package helmrelease installs, upgrades, repairs and uninstalls Helm releases. It marks their records as owned,
// refuses to change a release without these marks, and never deletes a CRD.
package helmrelease

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"helm.sh/helm/v3/pkg/action"
	helmchart "helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/releaseutil"
	"helm.sh/helm/v3/pkg/storage/driver"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
)

const maxHistory = 5

// Client manages releases. The caller must ensure that only one operation runs per release, across all processes.
type Client struct {
	config   *rest.Config
	kube     client.Client
	marks    Marks
	confined bool
	spared   []manifest.ID

	labelSuffices bool
}

// New returns a Client. kube must be uncached, and its scheme must include CRDs.
func New(config *rest.Config, kube client.Client, marks Marks) *Client {
	return &Client{config: config, kube: kube, marks: marks}
}

// Confined returns a client for releases whose values come from less privileged users. These releases can access only
// workload kinds in their namespace. Hooks are skipped, because Helm deletes any existing object with the same name as
// a hook.
func (c *Client) Confined() *Client {
	confined := *c
	confined.confined = true
	return &confined
}

// OwningByLabel returns a client that still owns its releases after a helm rollback or upgrade. Helm copies a record's
// labels to the next revision, but not its annotations.
func (c *Client) OwningByLabel() *Client {
	owning := *c
	owning.labelSuffices = true
	return &owning
}

// Sparing returns a client that treats the listed objects as not belonging to the release, regardless of their
// annotations.
func (c *Client) Sparing(ids ...manifest.ID) *Client {
	sparing := *c
	sparing.spared = ids
	return &sparing
}

// Spec is the desired state of a release.
type Spec struct {
	Release types.NamespacedName
	Archive *chart.Archive
	Values  map[string]any
	// KeepValues makes an upgrade use the deployed values instead of Values.
	KeepValues bool
	// SkipCRD, if set, selects the CRDs in the crds directory that are not applied.
	SkipCRD func(name string) bool
	// CRDManager is the field manager of the CRDs in the crds directories, if it differs from that of the release.
	CRDManager string
	// LastReady, unless zero, replaces Record.LastReady in an upgrade.
	LastReady int
	// Timeout limits the wait for each hook and CRD.
	Timeout time.Duration
	// OnHookProblem, if set, is called when the problem of a running hook's pods changes. It receives "" if there is none.
	OnHookProblem func(problem string)
}

// Apply installs or upgrades a release, recovering from any interrupted operation. It waits for hooks but not for
// workloads. It fails with fault.NameTaken if the release exists and zae does not own it.
func (c *Client) Apply(ctx context.Context, spec Spec) error {
	loaded, vals, err := load(spec)
	if err != nil {
		return err
	}
	record, err := c.ownedRecord(ctx, spec.Release)
	if err != nil {
		return err
	}
	if record != nil && record.Uninstalling() {
		if err := c.Uninstall(ctx, spec.Release, spec.Timeout); err != nil {
			return err
		}
	}
	if !c.confined {
		if err := c.applyCRDs(ctx, spec, loaded); err != nil {
			return err
		}
	}
	return c.run(ctx, spec, func(cfg *action.Configuration) error { return c.deploy(cfg, spec, loaded, vals) })
}

// load returns private copies of the chart and values, with the number types that the helm command would use.
func load(spec Spec) (*helmchart.Chart, chartutil.Values, error) {
	// Helm's loader does not limit the size of nested archives, so chart.Load checks them first.
	if _, err := chart.Load(spec.Archive); err != nil {
		return nil, nil, err
	}
	loaded, err := loader.LoadArchive(bytes.NewReader(spec.Archive.Bytes))
	if err != nil {
		return nil, nil, err
	}
	data, err := yaml.Marshal(spec.Values)
	if err != nil {
		return nil, nil, err
	}
	vals, err := chartutil.ReadValues(data)
	return loaded, vals, err
}

// deploy runs Helm's install or upgrade. Schema validation is off because Helm follows $ref to any URL or file.
func (c *Client) deploy(cfg *action.Configuration, spec Spec, loaded *helmchart.Chart, vals chartutil.Values) error {
	current, err := recoverHistory(cfg, spec.Release.Name)
	if err != nil {
		return err
	}

	labels := map[string]string{managedByLabel: c.marks.Manager, checksumLabel: Checksum(spec.Values), digestLabel: encodeDigest(spec.Archive.Digest)}
	if current == nil {
		install := action.NewInstall(cfg)
		install.ReleaseName, install.Namespace = spec.Release.Name, spec.Release.Namespace
		install.Labels, install.Timeout, install.PostRenderer = labels, spec.Timeout, keepCRDs{}
		install.Replace, install.SkipCRDs, install.SkipSchemaValidation = true, true, true
		install.DisableHooks = c.confined
		_, err = install.Run(loaded, vals)
		return err
	}

	if spec.KeepValues {
		vals = current.Config
		delete(labels, checksumLabel)
	}
	if spec.LastReady > 0 {
		labels[lastReadyLabel] = strconv.Itoa(spec.LastReady)
	}

	upgrade := action.NewUpgrade(cfg)
	upgrade.Namespace, upgrade.MaxHistory, upgrade.SkipSchemaValidation = spec.Release.Namespace, maxHistory, true
	upgrade.Labels, upgrade.Timeout, upgrade.PostRenderer = labels, spec.Timeout, keepCRDs{}
	upgrade.ResetThenReuseValues = current.Labels[claimedLabel] != ""
	upgrade.ResetValues = !upgrade.ResetThenReuseValues
	upgrade.DisableHooks = c.confined

	_, err = upgrade.Run(spec.Release.Name, loaded, vals)
	return err
}

// recoverHistory marks an interrupted revision as failed and returns the revision to upgrade from. It returns nil if
// no install has completed, so that the install hooks still run.
func recoverHistory(cfg *action.Configuration, name string) (*release.Release, error) {
	history, err := cfg.Releases.History(name)
	if len(history) == 0 {
		if errors.Is(err, driver.ErrReleaseNotFound) {
			err = nil
		}
		return nil, err
	}
	releaseutil.Reverse(history, releaseutil.SortByRevision)
	last := history[0]
	if last.Info.Status.IsPending() {
		last.SetStatus(release.StatusFailed, "Interrupted")
		if err := cfg.Releases.Update(last); err != nil {
			return nil, err
		}
	}
	i := slices.IndexFunc(history, func(r *release.Release) bool { return r.Info.Status != release.StatusFailed })
	if i < 0 || history[i].Info.Status == release.StatusUninstalled {
		return nil, nil
	}
	return last, nil
}

// Uninstall removes an owned release, except for its CRDs. A missing release is not an error. It fails with
// fault.NameTaken if zae does not own the release. timeout limits each hook.
func (c *Client) Uninstall(ctx context.Context, key types.NamespacedName, timeout time.Duration) error {
	if record, err := c.ownedRecord(ctx, key); record == nil {
		return err
	}
	return c.run(ctx, Spec{Release: key}, func(cfg *action.Configuration) error {
		uninstall := action.NewUninstall(cfg)
		uninstall.Timeout, uninstall.DisableHooks = timeout, c.confined
		_, err := uninstall.Run(key.Name)
		return err
	})
}
