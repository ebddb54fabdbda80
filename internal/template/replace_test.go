package template

import "testing"

func TestReplaceable(t *testing.T) {
	const (
		orphan = ", annotations: {templates.zaentrum.io/deletion-policy: Orphan}"
		remove = ", annotations: {templates.zaentrum.io/deletion-policy: Delete}"
	)
	for _, c := range []struct {
		kind, metadata, spec string
		ignored              []string
		want                 bool
	}{
		{kind: "apps/v1, kind: Deployment", ignored: []string{"spec.replicas"}, want: true},
		{kind: "apps/v1, kind: Deployment", metadata: orphan},
		{kind: "rbac.authorization.k8s.io/v1, kind: RoleBinding", metadata: orphan, want: true},
		{kind: "v1, kind: PersistentVolumeClaim", metadata: remove},
		{kind: "apps/v1, kind: StatefulSet", want: true},
		{kind: "apps/v1, kind: StatefulSet", spec: "persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}"},
		{kind: "v1, kind: Secret", metadata: `, managedFields: [{manager: zae-templates, fieldsV1: {"f:data": {}}}]`, want: true},
		{kind: "v1, kind: Secret", metadata: `, managedFields: [{manager: other, fieldsV1: {"f:data": {}}}]`},
		{kind: "v1, kind: Secret", metadata: `, managedFields: [{manager: other, fieldsV1: '{"f:data":{}}'}]`},
		{kind: "v1, kind: ConfigMap", ignored: []string{"data.token"}},
		{kind: "example.org/v1, kind: Database"},
		{kind: "example.org/v1, kind: Database", metadata: remove, want: true},
	} {
		o := decodeOne(t, "{apiVersion: "+c.kind+", metadata: {name: a"+c.metadata+"}, spec: {"+c.spec+"}}")
		if got := Replaceable(o, o, c.ignored); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}
