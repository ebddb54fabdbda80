package capability

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/Masterminds/semver/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// CertManager is the ID of the capability that the others need first.
const CertManager = "cert-manager"

// IDs of the built-in workload charts.
const (
	Meilisearch = "meilisearch"
	ChatUI      = "librechat"
)

const (
	defaultTimeout = 5 * time.Minute
	purgeCRDs      = "purge"
)

//go:embed catalog.yaml
var builtinCatalog []byte

// Catalog lists the charts that zae can install. It must not be modified while in use.
type Catalog struct {
	Capabilities []Descriptor    `json:"capabilities"`
	Workloads    []WorkloadChart `json:"workloads"`
}

// Descriptor describes how to detect and install a capability. catalog.yaml documents the fields.
type Descriptor struct {
	ID            string               `json:"id"`
	Release       types.NamespacedName `json:"release"`
	Chart         Chart                `json:"chart"`
	UpgradeFrom   string               `json:"upgradeFrom"`
	Values        map[string]any       `json:"values"`
	InitialValues map[string]any       `json:"initialValues"`
	Prerequisites []string             `json:"prerequisites"`
	CRDs          []string             `json:"crds"`
	CRDsRequired  []string             `json:"crdsRequired"`
	Identity      Identity             `json:"identity"`
	WorkloadKinds []string             `json:"workloadKinds"`
	Readiness     Readiness            `json:"readiness"`
	ScopeHints    ScopeHints           `json:"scopeHints"`
	Cleanup       Cleanup              `json:"cleanup"`
	Timeout       metav1.Duration      `json:"timeout"`

	mustExist bool // see Workload
}

// WorkloadChart is a chart that is installed once per service instead of once per cluster.
type WorkloadChart struct {
	ID     string         `json:"id"`
	Chart  Chart          `json:"chart"`
	Values map[string]any `json:"values"`
}

// Chart is a pinned chart, located by either Ref or Repo.
type Chart struct {
	Ref     string `json:"ref"`  // oci:// chart or https:// archive
	Repo    string `json:"repo"` // https:// repository with an index.yaml, or oci:// prefix
	Name    string `json:"name"` // as in Chart.yaml; defaults to the entry's ID
	Version string `json:"version"`
	Digest  string `json:"digest"`
	// FormerRefs locates, by version, the charts that existing releases run and that Ref or Repo does not have.
	FormerRefs map[string]string `json:"formerRefs"`
}

// Readiness lists requirements beyond established CRDs and ready workloads.
type Readiness struct {
	CRDVersion       string   `json:"crdVersion"` // version that the required CRDs must serve
	CRDFields        []string `json:"crdFields"`  // dotted paths that this version must have
	Webhooks         []string `json:"webhooks"`   // validating webhooks that need a CA bundle and an endpoint
	AllowNoWorkloads bool     `json:"allowNoWorkloads"`
}

// Cleanup controls what an uninstall removes besides the release.
type Cleanup struct {
	CRDs string `json:"crds"` // keep (default) or purge
}

// LoadCatalog returns the built-in catalog, with the entries of an optional file merged into it by ID.
func LoadCatalog(overrideFile string) (*Catalog, error) {
	if overrideFile == "" {
		return parseCatalog(nil)
	}
	data, err := os.ReadFile(overrideFile)
	if err != nil {
		return nil, fault.New(fault.Invalid, "capability catalog: %v", err)
	}
	catalog, err := parseCatalog(data)
	if err != nil {
		return nil, fault.New(fault.Invalid, "capability catalog %s: %v", overrideFile, err)
	}
	return catalog, nil
}

// Get returns the capability with an ID.
func (c *Catalog) Get(id string) (*Descriptor, bool) {
	i := slices.IndexFunc(c.Capabilities, func(d Descriptor) bool { return d.ID == id })
	if i < 0 {
		return nil, false
	}
	return &c.Capabilities[i], true
}

// WithPrerequisites returns ids and all their prerequisites, in install order. It omits unknown IDs.
func (c *Catalog) WithPrerequisites(ids ...string) []string {
	var order []string
	seen := map[string]bool{}
	var visit func(ids []string)
	visit = func(ids []string) {
		for _, id := range ids {
			if d, ok := c.Get(id); ok && !seen[id] {
				seen[id] = true
				visit(d.Prerequisites)
				order = append(order, id)
			}
		}
	}
	visit(ids)
	return order
}

// dependents returns the capabilities that need id, directly or indirectly.
func (c *Catalog) dependents(id string) (ids []string) {
	for _, d := range c.Capabilities {
		if slices.Contains(c.WithPrerequisites(d.Prerequisites...), id) {
			ids = append(ids, d.ID)
		}
	}
	return ids
}

// parseCatalog merges each document of override into the built-in catalog, in order.
func parseCatalog(override []byte) (*Catalog, error) {
	var sections map[string][]map[string]any
	if err := yaml.Unmarshal(builtinCatalog, &sections); err != nil {
		return nil, err
	}
	documents, err := values.Documents(override)
	if err != nil {
		return nil, err
	}
	for _, document := range documents {
		if err := mergeDocument(sections, document); err != nil {
			return nil, err
		}
	}
	merged, err := json.Marshal(sections)
	if err != nil {
		return nil, err
	}
	catalog := &Catalog{}
	if err := json.Unmarshal(merged, catalog); err != nil {
		return nil, err
	}
	catalog.setDefaults()
	return catalog, catalog.validate()
}

func mergeDocument(sections map[string][]map[string]any, document any) error {
	data, err := json.Marshal(document)
	if err != nil {
		return err
	}
	if err := yaml.UnmarshalStrict(data, &Catalog{}); err != nil { // reports unknown fields and wrong types
		return err
	}
	var overrides map[string][]map[string]any
	if err := json.Unmarshal(data, &overrides); err != nil {
		return err
	}
	for name, entries := range overrides {
		for _, entry := range entries {
			sections[name] = mergeEntry(sections[name], entry)
		}
	}
	return nil
}

// mergeEntry merges override into the entry with the same ID, like Helm values, or appends it.
func mergeEntry(entries []map[string]any, override map[string]any) []map[string]any {
	id, _ := override["id"].(string)
	i := slices.IndexFunc(entries, func(entry map[string]any) bool { return entry["id"] == id })
	if i < 0 {
		return append(entries, override)
	}
	base, _ := entries[i]["chart"].(map[string]any)
	changed, _ := override["chart"].(map[string]any)
	for field, obsolete := range map[string][]string{"ref": {"repo", "formerRefs"}, "repo": {"ref", "formerRefs"}, "version": {"digest"}} {
		if value, ok := changed[field].(string); ok && value != base[field] {
			maps.DeleteFunc(base, func(name string, _ any) bool { return slices.Contains(obsolete, name) })
		}
	}
	// Built-in values take precedence over initialValues, but the user's tolerations decide where the pods can run.
	if initial, _ := override["initialValues"].(map[string]any); initial["tolerations"] != nil {
		builtin, _ := entries[i]["values"].(map[string]any)
		delete(builtin, "tolerations")
	}
	entries[i] = values.Merge(entries[i], override)
	return entries
}

func (c *Catalog) setDefaults() {
	for i := range c.Capabilities {
		d := &c.Capabilities[i]
		d.Chart.Name = cmp.Or(d.Chart.Name, d.ID)
		if d.ID != CertManager && !slices.Contains(d.Prerequisites, CertManager) {
			d.Prerequisites = slices.Insert(d.Prerequisites, 0, CertManager)
		}
	}
	for i := range c.Workloads {
		w := &c.Workloads[i]
		w.Chart.Name = cmp.Or(w.Chart.Name, w.ID)
	}
}

func (c *Catalog) validate() error {
	for i := range c.Capabilities {
		d := &c.Capabilities[i]
		if err := cmp.Or(d.validate(), c.validateRelations(d)); err != nil {
			return fmt.Errorf("capability %q: %w", d.ID, err)
		}
	}
	for _, w := range c.Workloads {
		if err := w.Chart.validate(); err != nil {
			return fmt.Errorf("workload %q: %w", w.ID, err)
		}
	}
	return nil
}

func (c *Catalog) validateRelations(d *Descriptor) error {
	needed := c.WithPrerequisites(d.Prerequisites...)
	switch {
	case !subset(d.Prerequisites, needed):
		return errors.New("prerequisites must be IDs in the catalog")
	case slices.Contains(needed, d.ID):
		return errors.New("prerequisites form a cycle")
	case slices.ContainsFunc(c.Capabilities, func(o Descriptor) bool { return o.ID != d.ID && o.Release == d.Release }):
		return fmt.Errorf("release %s is also used by another capability", d.Release)
	}
	return nil
}

func (d *Descriptor) validate() error {
	switch {
	case len(validation.IsDNS1123Label(d.ID)) > 0:
		return errors.New("id must be a DNS label")
	case len(validation.IsDNS1123Subdomain(d.Release.Name))+len(validation.IsDNS1123Label(d.Release.Namespace)) > 0:
		return errors.New("release needs a valid name and namespace")
	case len(d.CRDs) == 0 || !subset(d.CRDsRequired, d.CRDs):
		return errors.New("crds must not be empty and must include crdsRequired")
	case !subset(d.WorkloadKinds, workloadKinds):
		return fmt.Errorf("workloadKinds must be among %v", workloadKinds)
	case !slices.Contains([]string{"", "keep", purgeCRDs}, d.Cleanup.CRDs):
		return errors.New("cleanup.crds must be keep or purge")
	case d.Timeout.Duration < 0:
		return errors.New("timeout must not be negative")
	}
	if _, err := semver.NewVersion(cmp.Or(d.UpgradeFrom, "0.0.0")); err != nil {
		return errors.New("upgradeFrom must be an exact semantic version")
	}
	return cmp.Or(d.Identity.validate(), d.Chart.validate())
}

// holds reports whether a release is too old for an unattended upgrade, or for the catalog's values.
func (d *Descriptor) holds(installed string) bool {
	return compareVersions(installed, d.UpgradeFrom) < 0
}

func (d *Descriptor) timeout() time.Duration { return cmp.Or(d.Timeout.Duration, defaultTimeout) }

func (c Chart) validate() error {
	if (c.Ref == "") == (c.Repo == "") {
		return errors.New("set exactly one of chart.ref and chart.repo")
	}
	if _, err := semver.NewVersion(c.Version); err != nil {
		return errors.New("chart.version must be an exact semantic version")
	}
	_, err := chart.Source(cmp.Or(c.Ref, strings.TrimSuffix(c.Repo, "/")+"/"+c.Name), c.Version, c.Digest)
	return err
}

func subset(some, all []string) bool {
	return !slices.ContainsFunc(some, func(s string) bool { return !slices.Contains(all, s) })
}
