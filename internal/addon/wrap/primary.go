package wrap

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// endpoint is a port of a Service that selects a workload.
type endpoint struct {
	service   manifest.Object
	portIndex int
	workload  string
	rank      []int // lower is more likely the web interface
}

func (e endpoint) port() any { return values.At[[]any](e.service.Tree, "spec", "ports")[e.portIndex] }

func (e endpoint) targetPort() any {
	return cmp.Or(values.At[any](e.port(), "targetPort"), values.At[any](e.port(), "port"))
}

func (e endpoint) selector() map[string]any {
	return values.At[map[string]any](e.service.Tree, "spec", "selector")
}

func (o outcome) primaryID() manifest.ID {
	return manifest.ID{APIVersion: "v1", Kind: "Service", Name: o.Chart.Facts.Annotations[v1alpha1.ChartAnnotationPrimary]}
}

var auxiliaryName = lazy.Regexp(`-(worker|metrics|exporter|agent|headless)$`)

// endpoints returns the likely web interface first. The shorter name wins a tie, because charts add suffixes for their
// other parts.
func (o outcome) endpoints() (all []endpoint) {
	servers := o.servers()
	for _, service := range o.Objects {
		selector := values.At[map[string]any](service.Tree, "spec", "selector")
		i := slices.IndexFunc(servers, func(w workload) bool { return w.isSelectedBy(selector) })
		if service.ID().Kind != "Service" || i < 0 {
			continue
		}
		for index, port := range values.At[[]any](service.Tree, "spec", "ports") {
			all = append(all, endpoint{
				service:   service,
				portIndex: index,
				workload:  servers[i].name(),
				rank: []int{
					oneIf(service.ID() != o.primaryID()),
					oneIf(servers[i].database() != ""),
					oneIf(auxiliaryName().MatchString(service.ID().Name)),
					oneIf(chartDepth(service) != 1),
					oneIf(!servesHTTP(port)),
					len(service.ID().Name),
				},
			})
		}
	}
	slices.SortStableFunc(all, func(a, b endpoint) int { return slices.Compare(a.rank, b.rank) })
	return all
}

func (o outcome) endpointOf(workload string) (endpoint, bool) {
	for _, e := range o.endpoints() {
		if e.workload == workload {
			return e, true
		}
	}
	return endpoint{}, false
}

func oneIf(applies bool) int {
	if applies {
		return 1
	}
	return 0
}

func servesHTTP(port any) bool {
	return slices.Contains([]string{"http", "web", "http-web", "ui"}, values.At[string](port, "name")) || fmt.Sprint(values.At[any](port, "port")) == "80"
}

const releaseName = "{{ .Release.Name }}"

const primaryHeader = `# zae addon init --update replaces this file. To edit it, move it to templates/.
# zae sends the addon's requests to port 80 of this Service.
`

// findService renders a template of the dependency again, and reads the Service from its output. Values can change the
// Service's name, so it takes the shortest with the right suffix.
const findService = `# It has the selector and target port of the dependency's own Service.
{{- $output := include (print .Chart.Name %q) %s }}
{{- $service := dict }}
{{- range splitList "\n---" $output }}
  {{- $object := fromYaml . }}
  {{- if and (eq (toString $object.kind) "Service") (hasSuffix %q $object.metadata.name) }}
    {{- if or (not $service) (lt (len $object.metadata.name) (len $service.metadata.name)) }}
      {{- $service = $object }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $ports := required "the dependency does not render its Service with these values" ($service.spec).ports }}
{{- $port := first $ports }}
{{- range $ports }}
  {{- if eq (toString .name) %q }}
    {{- $port = . }}
  {{- end }}
{{- end }}
`

const primaryService = `apiVersion: v1
kind: Service
metadata:
  name: %q
spec:
  selector: %s
  ports:
    - name: http
      port: 80
      targetPort: %s
`

// addPrimary adds the primary Service unless the author has one, and returns the render of the finished wrapper.
func (w *wrapper) addPrimary(ctx context.Context, s *search) (outcome, error) {
	id := s.current.primaryID()
	_, isRendered := s.current.Objects.Find(id)
	target, found := s.current.endpointOf(s.application)
	if isRendered || !found {
		return w.render(ctx, s.samples)
	}

	name := strings.Replace(id.Name, s.current.Chart.Facts.Name, releaseName, 1) // as the engine resolves it for a copy
	w.files[primaryFile] = followingPrimary(name, target, s.current.Objects)
	final, err := w.render(ctx, s.samples)
	if err != nil {
		return outcome{}, err
	}
	if got, found := final.endpointOf(s.application); found && got.service.ID() == final.primaryID() && got.hasTargetOf(target) {
		return final, nil
	}
	w.notes = append(w.notes, fmt.Sprintf("the primary is a copy of %s, because it cannot read that template: pass --update again after you change the chart's names or ports", target.service.ID()))
	w.files[primaryFile], err = copiedPrimary(name, target, w.Name)
	if err != nil {
		return outcome{}, err
	}
	return w.render(ctx, s.samples)
}

func (e endpoint) hasTargetOf(other endpoint) bool {
	return reflect.DeepEqual(e.selector(), other.selector()) && reflect.DeepEqual(e.targetPort(), other.targetPort())
}

func followingPrimary(name string, target endpoint, objects manifest.Set) []byte {
	scope := "$"
	segments := strings.Split(target.service.Source, "/") // charts/NAME/charts/NAME/templates/FILE
	for level := range chartDepth(target.service) {
		scope = fmt.Sprintf("(index %s.Subcharts %q)", scope, segments[2*level+1])
	}
	text := []byte(primaryHeader)
	text = fmt.Appendf(text, findService, "/"+target.service.Source, scope, distinctSuffix(target.service, objects), values.At[string](target.port(), "name"))
	return fmt.Appendf(text, primaryService, name, "{{ toJson $service.spec.selector }}", "{{ $port.targetPort | default $port.port | toJson }}")
}

// distinctSuffix returns the last word of a Service's name if its template renders others that do not extend that name.
func distinctSuffix(service manifest.Object, objects manifest.Set) string {
	name := service.ID().Name
	for _, other := range objects {
		isSibling := other.Source == service.Source && other.ID().Kind == "Service"
		if isSibling && !strings.HasPrefix(other.ID().Name, name) {
			return name[strings.LastIndex(name, "-")+1:]
		}
	}
	return ""
}

func copiedPrimary(name string, target endpoint, release string) ([]byte, error) {
	labels := map[string]any{}
	for key, value := range target.selector() {
		namesRelease := key == v1alpha1.LabelInstance || key == "release"
		if namesRelease && value == release {
			value = releaseName
		}
		labels[key] = value
	}
	selector, err := json.Marshal(labels)
	if err != nil {
		return nil, err
	}
	return fmt.Appendf([]byte(primaryHeader), primaryService, name, selector, fmt.Sprintf("%#v", target.targetPort())), nil
}
