package v1alpha1

// Plan describes what applying the spec would change, and any errors that block it.
type Plan struct {
	// +optional
	Chart PlanChart `json:"chart,omitempty"`

	// ValuesSchema is the chart's values.schema.json as a string; empty when it has none.
	//
	// +optional
	ValuesSchema string `json:"valuesSchema,omitempty"`

	// ValuesOutline lists the keys and types of the chart's default values as JSON, without the values.
	// It is omitted if the status is too large.
	//
	// +optional
	ValuesOutline string `json:"valuesOutline,omitempty"`

	// IgnoredKeys are the paths of up to ten keys or target paths that seem to be mistyped, and do not affect the rendered objects.
	//
	// +optional
	// +listType=atomic
	IgnoredKeys []string `json:"ignoredKeys,omitempty"`

	// ValuesErrors are schema and render errors, such as a missing required input.
	//
	// +optional
	// +listType=atomic
	ValuesErrors []string `json:"valuesErrors,omitempty"`

	// Violations are guardrail refusals, such as "Deployment/example-worker: hostPath volume not allowed".
	//
	// +optional
	// +listType=atomic
	Violations []string `json:"violations,omitempty"`

	// Findings are the guardrail violations and warnings with their rule IDs, in the order of Violations and Warnings.
	// Rejections by the Kubernetes API server are not included.
	// +optional
	// +listType=atomic
	Findings []Finding `json:"findings,omitempty"`

	// Objects are all rendered objects, in apply order.
	//
	// +optional
	// +listType=atomic
	Objects []ObjectRef `json:"objects,omitempty"`

	// Workloads are the rendered Deployments and Jobs.
	//
	// +optional
	// +listType=atomic
	Workloads []Workload `json:"workloads,omitempty"`

	// Volumes are the rendered PVCs.
	// +optional
	// +listType=atomic
	Volumes []PlanVolume `json:"volumes,omitempty"`

	// AppImage is the rendered image that the chart's inputs image.repository and image.tag select, if it has them.
	// +optional
	AppImage string `json:"appImage,omitempty"`

	// Changes are the differences from the deployed objects.
	// +optional
	Changes Changes `json:"changes,omitempty"`

	// DeletesData lists the objects in changes.removed that hold data. They are deleted once the new revision is healthy.
	// +optional
	// +listType=atomic
	DeletesData []ObjectRef `json:"deletesData,omitempty"`

	// Comparison compares the planned chart with the deployed one. It is set only while a change of chart waits to be
	// applied. A plan without it is not known to be harmless.
	// +optional
	Comparison *Comparison `json:"comparison,omitempty"`

	// Route is the planned spec.route.
	// +optional
	Route *RouteStatus `json:"route,omitempty"`

	// SuggestedRoute is the route that the chart suggests for a new addon, or that of the addon's kept data. It is omitted
	// if the installation has no domain for applications.
	// +optional
	SuggestedRoute *Route `json:"suggestedRoute,omitempty"`

	// Kept is the revision of the same chart that a removed addon of this name left with its data or values. It is set
	// until the addon is installed. A preview with inherit starts from it; the operator applies only the spec.
	// +optional
	Kept *KeptRevision `json:"kept,omitempty"`

	// Replan is the value of the zaentrum.io/replan annotation that this plan was computed with.
	// +optional
	Replan string `json:"replan,omitempty"`

	// Adopt is the value of the zaentrum.io/adopt annotation that this plan was computed with. Clients wait until it
	// matches the annotation, because changing an annotation does not change the generation.
	// +optional
	Adopt string `json:"adopt,omitempty"`

	// Effects describe what applying the plan does besides changing objects. Deleted data and wider access come first,
	// followed by such effects as addresses that stop working, Jobs that run again and pods that restart.
	// +optional
	// +listType=atomic
	Effects []string `json:"effects,omitempty"`

	// Warnings are problems that do not block the plan, such as a field that changes on every render.
	// +optional
	// +listType=atomic
	Warnings []string `json:"warnings,omitempty"`

	// Details has IDs and fields for the entries of valuesErrors, violations, warnings and effects that programs act on.
	// +optional
	// +listType=atomic
	Details []PlanDetail `json:"details,omitempty"`

	// Inputs lists the source of each input's value, in schema order.
	// +optional
	// +listType=atomic
	Inputs []PlanInput `json:"inputs,omitempty"`
}

// Blocked reports whether the plan has violations or values errors, which prevent installation.
func (p *Plan) Blocked() bool {
	return p != nil && (len(p.Violations) > 0 || len(p.ValuesErrors) > 0)
}

// ChangesNothing reports whether the plan can be installed, and has no change and no effect.
func (p *Plan) ChangesNothing() bool { return !p.Blocked() && p.Changes.Empty() && len(p.Effects) == 0 }

// PlanVolume is a rendered PVC.
type PlanVolume struct {
	Name string `json:"name"`

	// Size is the requested storage, such as 10Gi.
	Size string `json:"size"`
}

// Finding is one guardrail violation or warning.
type Finding struct {
	// ID is the stable identifier of the rule.
	ID    string       `json:"id"`
	Level FindingLevel `json:"level"`

	// Object is the offending object. The chart itself has kind Chart and no name.
	Object ObjectRef `json:"object"`

	// Path is the field, such as spec.template.spec.volumes[1]; empty for the object as a whole.
	//
	// +optional
	Path string `json:"path,omitempty"`

	// Title is a short description of the rule.
	Title string `json:"title"`
}

// FindingLevel is the severity of a finding.
//
// +kubebuilder:validation:Enum=refuse;warn
type FindingLevel string

// The levels of findings.
const (
	// FindingRefuses blocks the whole plan.
	FindingRefuses FindingLevel = "refuse"
	// FindingWarns does not block the plan.
	FindingWarns FindingLevel = "warn"
)

// PlanInput describes the source and the chart default of an input.
type PlanInput struct {
	// Path is the dotted path of the input.
	Path  string     `json:"path"`
	State InputState `json:"state"`

	// ChartValue is the input's default in values.yaml (not in the schema), encoded as JSON. It is omitted if it is
	// large or contains a secret, and for secret and generated inputs.
	// +optional
	ChartValue string `json:"chartValue,omitempty"`
}

// InputState is where the value of an input comes from.
//
// +kubebuilder:validation:Enum=set;generated;chart;default;missing;unset
type InputState string

// The states of an input.
const (
	// InputSet means that spec.values or spec.valuesFrom sets the input.
	InputSet InputState = "set"
	// InputGenerated means that the operator generates the value.
	InputGenerated InputState = "generated"
	// InputFromChart means that the value comes from the chart's values.yaml.
	InputFromChart InputState = "chart"
	// InputDefault means that the input is unset and the schema suggests a default, which is not applied.
	InputDefault InputState = "default"
	// InputMissing means that a required input is unset.
	InputMissing InputState = "missing"
	// InputUnset means that an optional input is unset.
	InputUnset InputState = "unset"
)

// PlanChart is the fetched chart.
type PlanChart struct {
	// +optional
	Name string `json:"name,omitempty"`
	// +optional
	Version string `json:"version,omitempty"`
	// AppVersion is the appVersion in Chart.yaml.
	AppVersion string `json:"appVersion,omitempty"`
	// +optional
	Description string `json:"description,omitempty"`

	// Digest is sha256:… of the chart archive's bytes.
	//
	// +optional
	Digest string `json:"digest,omitempty"`

	// +optional
	Annotations map[string]string `json:"annotations,omitempty"`

	// Requested is spec.chart at the time of the plan. It lets the operator apply the planned content even if the tag
	// has moved since.
	// +optional
	Requested *AppliedChart `json:"requested,omitempty"`

	// Stale is true if the registry could not be queried and a cached archive was used.
	// +optional
	Stale bool `json:"stale,omitempty"`

	// Signature is the result of verifying the archive. It is omitted unless a rule of the trust policy covers the chart.
	// +optional
	Signature *ChartSignature `json:"signature,omitempty"`
}

// ObjectRef names an object in the addon's namespace.
type ObjectRef struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
}

// String is Kind/name.
func (r ObjectRef) String() string { return r.Kind + "/" + r.Name }

// Workload is a Deployment or Job with its distinct images and container ports, in template order.
type Workload struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
	// +optional
	// +listType=atomic
	Images []string `json:"images,omitempty"`
	// +optional
	// +listType=atomic
	Ports []int32 `json:"ports,omitempty"`
	// Schedule is the cron expression of a CronJob.
	// +optional
	Schedule string `json:"schedule,omitempty"`
	// TimeZone is the time zone of the schedule.
	// +optional
	TimeZone string `json:"timeZone,omitempty"`
}

// Changes are the differences between the plan and the deployed objects.
type Changes struct {
	// Added lists the new objects, each as {kind, name} or as the string "Kind/name".
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:pruning:PreserveUnknownFields
	Added []ObjectRef `json:"added,omitempty"`
	// Removed lists the objects to delete, in the same form as Added.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:pruning:PreserveUnknownFields
	Removed []ObjectRef `json:"removed,omitempty"`
	// Images lists the replaced images, each as {kind, name, container, from, to} or as "Kind/name: old → new".
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:pruning:PreserveUnknownFields
	Images []ImageChange `json:"images,omitempty"`

	// Adopted are the existing, ownerless objects that applying the plan takes over.
	// +optional
	// +listType=atomic
	Adopted []ObjectRef `json:"adopted,omitempty"`

	// Modified lists the existing objects that would be updated. If its pod template changes, a Deployment rolls out
	// and a Job runs again.
	// +optional
	// +listType=atomic
	Modified []ModifiedObject `json:"modified,omitempty"`
}

// ModifiedObject is an existing object that would be updated.
type ModifiedObject struct {
	Kind string `json:"kind"`
	Name string `json:"name"`

	// Fields are the paths of the fields that would change, sorted, such as
	// spec.template.spec.containers[worker].image; never their values. For a Secret they are names of keys.
	//
	// +optional
	// +listType=atomic
	Fields []string `json:"fields,omitempty"`

	// Omitted is the number of fields that are not listed. If it is set, the last entry of fields is a note about them.
	// +optional
	Omitted int32 `json:"omitted,omitempty"`
}

// Ref names the object.
func (m ModifiedObject) Ref() ObjectRef { return ObjectRef{Kind: m.Kind, Name: m.Name} }

// ImageChange is a container whose image would be replaced.
type ImageChange struct {
	Kind      string `json:"kind"`
	Name      string `json:"name"`
	Container string `json:"container"`
	From      string `json:"from"`
	To        string `json:"to"`
}
