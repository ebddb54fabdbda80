// Package viewer defines what the viewer role may read.
package viewer

import (
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/cluster"
)

// operations lists the operations that a viewer may call, so a new one is for admins until it is added here. If its
// response can contain a value or a URL with a query, add it to Redact too.
var operations = []string{
	"getAvailability", "listAudit", "listProblems",
	"searchCatalog", "getCatalogChart", "listUpdates",
	"listAddons", "watchAddons", "getAddonChart", "watchAddonChart", "getAddonHistory", "getChartVersions", "getAddonEventLog",
	"getAddonTopology",
	"listServices", "getService", "listBackups", "listCapabilities", "getCapability",
	"listTemplateInstances", "getTemplateInstance",
}

// MayCall reports whether a viewer may call the operation with this OpenAPI id.
func MayCall(operation string) bool { return slices.Contains(operations, operation) }

// Redact returns a response without its values, and without the queries of chart URLs, which can be credentials. The
// result has the type of doc, which is not modified.
func Redact(doc any) any {
	switch doc := doc.(type) {
	case apitype.AddonChart:
		return addon(doc)
	case apitype.Addons:
		doc.Addons = each(doc.Addons, listEntry)
		return doc
	case apitype.History:
		doc.Installs = each(doc.Installs, revision)
		return doc
	case apitype.ChartVersions:
		doc.Chart.Ref = cluster.RedactRef(doc.Chart.Ref)
		return doc
	case apitype.Service:
		return service(doc)
	case apitype.ServiceList:
		doc.Services = each(doc.Services, service)
		return doc
	case apitype.BackupList:
		doc.Archives = each(doc.Archives, func(archive apitype.BackupArchive) apitype.BackupArchive {
			archive.Spec.ObjectStorage = servicesv1.ObjectStorage{}
			return archive
		})
		return doc
	case apitype.TemplateInstance:
		doc.Outputs, doc.OutputsOmitted = []apitype.TemplateOutput{}, doc.OutputsOmitted+len(doc.Outputs)
		return doc
	}

	return doc
}

// each returns a copy of list with redacted items.
func each[T any](list []T, redact func(T) T) []T {
	list = slices.Clone(list)
	for i := range list {
		list[i] = redact(list[i])
	}
	return list
}

func addon(doc apitype.AddonChart) apitype.AddonChart {
	doc.Values, doc.ValuesHidden = map[string]any{}, true
	doc.Chart.Ref, doc.LastAppliedChart = cluster.RedactRef(doc.Chart.Ref), appliedChart(doc.LastAppliedChart)
	doc.Inputs = each(doc.Inputs, func(in apitype.Input) apitype.Input {
		in.ChartValue = nil
		return in
	})
	doc.Jobs = each(doc.Jobs, func(job v1alpha1.JobRun) v1alpha1.JobRun {
		job.Run = "" // a digest of the values would confirm a guess
		return job
	})
	if doc.Plan != nil {
		plan := *doc.Plan
		plan.Chart.Requested = appliedChart(plan.Chart.Requested)
		plan.Inputs = each(plan.Inputs, func(in v1alpha1.PlanInput) v1alpha1.PlanInput {
			in.ChartValue = ""
			return in
		})
		plan.Kept = plan.Kept.WithoutValues()
		doc.Plan = &plan
	}
	return doc
}

func listEntry(entry apitype.Addon) apitype.Addon {
	if entry.Chart != nil {
		chart := *entry.Chart
		chart.Ref, chart.LastApplied = cluster.RedactRef(chart.Ref), appliedChart(chart.LastApplied)
		entry.Chart = &chart
	}
	return entry
}

func revision(install apitype.Install) apitype.Install {
	install.Chart = *appliedChart(&install.Chart)
	install.Values, install.ValuesLeftOut, install.ValuesStored, install.ValuesHidden = map[string]any{}, true, false, true
	return install
}

func appliedChart(chart *v1alpha1.AppliedChart) *v1alpha1.AppliedChart {
	if chart == nil {
		return nil
	}
	redacted := *chart
	redacted.Ref = cluster.RedactRef(chart.Ref)
	return &redacted
}

// service keeps the fields that say what a service is, and drops its settings.
func service(s apitype.Service) apitype.Service {
	s.Spec = servicesv1.ServiceSpec{
		Mode:               s.Spec.Mode,
		Type:               s.Spec.Type,
		Adopt:              s.Spec.Adopt,
		External:           s.Spec.External,
		PostgresRef:        s.Spec.PostgresRef,
		GatewayRef:         s.Spec.GatewayRef,
		MeilisearchRef:     s.Spec.MeilisearchRef,
		DeletionPolicy:     s.Spec.DeletionPolicy,
		DeletionProtection: s.Spec.DeletionProtection,
		TemporaryAddon:     s.Spec.TemporaryAddon,
	}
	return s
}
