package engine

import (
	"slices"

	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// VersionOf returns the part of a compare.Version that does not depend on values.
func VersionOf(c *worker.Chart) *compare.Version {
	schema, _ := inputs.DescribeWithOutline(c.Schema, c.ValuesOutline) // a chart with an invalid schema does not render
	return &compare.Version{Chart: c.Facts, Truncated: c.Truncated, Deprecated: c.Deprecated, Schema: schema}
}

// Version returns the checked chart for a comparison with another version. It returns nil for nil.
func (c *Checked) Version() *compare.Version {
	if c == nil {
		return nil
	}
	v := VersionOf(c.Chart)
	v.IsCopy = c.isCopy
	v.OtherTag = c.otherTag
	v.Unsupported = c.unsupported
	v.States = c.Inputs
	v.Values = c.spec
	v.Generated = c.generated
	v.Objects = c.rendered
	v.SetPaths = c.setPaths
	v.Warnings = slices.DeleteFunc(slices.Concat(c.Findings, c.Notices), isRefusal)
	if c.Route != nil {
		v.Route = &c.Route.Route
	}
	if c.Taint != nil {
		v.SecretNumbers = c.Taint.Numbers
	}
	return v
}

// ChangesValues reports whether the deployed workloads have other values than c, from whichever source.
func (r Request) ChangesValues(c *Checked) bool {
	return len(r.Workloads) > 0 && !r.deployedWith(c.Checksum, c.Objects)
}

// setPaths returns the paths of the plain values and of valuesFrom.
func (r Request) setPaths() [][]string {
	paths := values.LeafPaths(r.Spec)
	for _, from := range r.From {
		paths = append(paths, values.LeafPaths(from.Document)...)
		if path, err := values.ParsePath(from.TargetPath); err == nil {
			paths = append(paths, path)
		}
	}
	return paths
}
