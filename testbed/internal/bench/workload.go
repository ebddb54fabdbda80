// Package bench has the workload and the measurements that the benchmark commands share.
package bench

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"text/template"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/registry"
	"zaentrum.io/zae/testbed/stack"
)

// The workload.
const (
	Namespace   = "load"
	Objects     = 10                  // per addon
	Deployments = 2                   // per addon
	Secret      = "c4n4ry-load-value" // every addon's secret input
)

// Name returns the name of addon i and its chart.
func Name(i int) string { return fmt.Sprintf("load-%03d", i) }

// Ref returns the reference of chart i.
func Ref(bed *testbed.Bed, i int) string { return "oci://" + bed.Registry + "/charts/" + Name(i) }

// Nodes returns how many simulated nodes the addons need during a rolling update.
func Nodes(addons int) int { return 1 + 2*Deployments*addons/1000 }

// StartZae runs zae in Namespace until the testbed stops.
func StartZae(ctx context.Context, bed *testbed.Bed, zae string, operatorArgs ...string) (*stack.Stack, error) {
	if err := stack.InstallCRDs(ctx, bed); err != nil {
		return nil, err
	}
	return stack.Start(ctx, stack.Options{Bed: bed, Zae: zae, Namespace: Namespace, OperatorArgs: operatorArgs})
}

// PushCharts pushes one version of the first n charts.
func PushCharts(ctx context.Context, bed *testbed.Bed, n int, version string) error {
	for i := range n {
		archive, err := chart(Name(i), version)
		if err != nil {
			return err
		}
		if _, err := registry.Push(ctx, strings.TrimPrefix(Ref(bed, i), "oci://")+":"+version, archive); err != nil {
			return err
		}
	}
	return nil
}

// Addon returns the manifests of addon i and its values Secret.
func Addon(bed *testbed.Bed, i int, version string) string {
	return fmt.Sprintf(resources, Name(i), Namespace, Secret, Ref(bed, i), version)
}

// Values returns the values that the operator would pass to a chart.
func Values() map[string]any {
	return map[string]any{
		"replicas": 1, "token": Secret, "key": strings.Repeat("ab", 32), "zaentrum": map[string]any{"issuer": "https://sso.example.org"},
	}
}

// Rendered returns the objects of chart i.
func Rendered(i int, version string) (string, error) {
	var source, out strings.Builder
	for _, f := range files {
		if strings.HasPrefix(f.name, "templates/") {
			source.WriteString("---\n" + strings.ReplaceAll(f.text, "NAME", Name(i)))
		}
	}
	t, err := template.New("").Funcs(template.FuncMap{
		"quote": func(v any) string { return strconv.Quote(fmt.Sprint(v)) },
		"list":  func(items ...any) []any { return items },
		"until": func(n int) int { return n },
	}).Parse(source.String())
	if err != nil {
		return "", err
	}
	err = t.Execute(&out, map[string]any{"Values": Values(), "Chart": map[string]any{"Version": version}})
	return out.String(), err
}

const resources = `---
apiVersion: v1
kind: Secret
metadata:
  name: zaentrum-addon-%[1]s-values
  namespace: %[2]s
  labels: {zaentrum.io/addon: %[1]s}
stringData:
  token: %[3]s
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  name: %[1]s
  namespace: %[2]s
spec:
  chart:
    ref: %[4]s
    version: %[5]s
  route: {mode: Shared}
  valuesFrom:
    - {kind: Secret, name: zaentrum-addon-%[1]s-values, valuesKey: token, targetPath: token}
`

// files is a chart with two Deployments, two Services, four ConfigMaps, a Secret and a ServiceAccount.
var files = []struct{ name, text string }{
	{"Chart.yaml", "apiVersion: v2\nname: NAME\nversion: VERSION\nannotations:\n  zaentrum.io/addon: \"true\"\n  zaentrum.io/primary: NAME\n  zaentrum.io/manifest: \"{}\"\n"},
	{"values.yaml", "replicas: 1\n"},
	{"values.schema.json", `{"type":"object","required":["token"],"properties":{"token":{"type":"string","writeOnly":true},"key":{"type":"string","x-zaentrum-generate":"random-hex-32"},"replicas":{"type":"integer","default":1}}}`},
	{"templates/secret.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: NAME}\nstringData:\n  token: {{ .Values.token | quote }}\n  key: {{ .Values.key | quote }}\n"},
	{"templates/account.yaml", "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: NAME}\n"},
	{"templates/config.yaml", "{{- range until 4 }}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: NAME-{{ . }}}\ndata:\n  issuer: {{ $.Values.zaentrum.issuer | quote }}\n  index: {{ . | quote }}\n{{- end }}\n"},
	{"templates/work.yaml", `{{- range list "NAME" "NAME-worker" }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ . }}}
spec:
  selector: {app: {{ . }}}
  ports: [{name: http, port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ . }}}
spec:
  replicas: {{ $.Values.replicas }}
  selector: {matchLabels: {app: {{ . }}}}
  template:
    metadata: {labels: {app: {{ . }}}}
    spec:
      serviceAccountName: NAME
      containers:
        - name: main
          image: example.org/load:{{ $.Chart.Version }}
          env:
            - {name: TOKEN, valueFrom: {secretKeyRef: {name: NAME, key: token}}}
{{- end }}
`},
}

func chart(name, version string) ([]byte, error) {
	var out bytes.Buffer
	zip := gzip.NewWriter(&out)
	archive := tar.NewWriter(zip)
	for _, f := range files {
		text := strings.NewReplacer("NAME", name, "VERSION", version).Replace(f.text)
		if err := archive.WriteHeader(&tar.Header{Name: name + "/" + f.name, Mode: 0o644, Size: int64(len(text)), Typeflag: tar.TypeReg}); err != nil {
			return nil, err
		}
		if _, err := archive.Write([]byte(text)); err != nil {
			return nil, err
		}
	}
	if err := errors.Join(archive.Close(), zip.Close()); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}
