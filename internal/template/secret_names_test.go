package template

import "testing"

func TestRender_SecretInANameOnlyIfTheNameDependsOnIt(t *testing.T) {
	t.Parallel()
	r := newRenderer(t, Limits{})
	const (
		secret   = `{apiVersion: v1, kind: Secret, metadata: {name: pull}, stringData: {config: '{"username":"platform"}', escaped: '{"username":"\u0065scapedname"}', user: operators}}` + "\n---\n"
		config   = "valueFrom: {secretKeyRef: {name: pull, key: config}}"
		escaped  = "valueFrom: {secretKeyRef: {name: pull, key: escaped}}"
		data     = "valueFrom: {objectFieldRef: {apiVersion: v1, kind: Secret, name: pull, jsonPath: .data}}"
		oneField = "valueFrom: {objectFieldRef: {apiVersion: v1, kind: Secret, name: pull, jsonPath: .data.config}}"
		refused  = "has a value from a Secret in its name, namespace or kind; check its use of p"
	)
	for _, c := range []struct{ parameter, name, value, want string }{
		{config, "platform-tools", "{{ (mustFromJson .parameters.p).username }}", "ConfigMap/home/platform-tools "},
		{data, "platform-operators", "{{ (b64dec .parameters.p.config | mustFromJson).username }}", "ConfigMap/home/platform-operators "},
		{oneField, "operators", "{{ .parameters.p }}", "ConfigMap/home/operators "},
		{config, "{{ (fromJson .parameters.p).username }}-tools", "x", refused},
		{config, "{{ (fromJson .parameters.p).username | upper }}", "x", refused},
		{escaped, "{{ (fromJson .parameters.p).username }}", "x", refused},
		{data, "platform-{{ b64dec .parameters.p.user }}", "x", refused},
		{data, "{{ .parameters.p.user }}", "x", refused},
	} {
		objects, errs := renderAll(t, r, secret+goTemplate("t", configMap(c.name, c.value))+instanceOf("t", "i", c.parameter))
		expect(t, objects+errs, c.want)
	}
}
