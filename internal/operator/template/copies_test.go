package template

import (
	"strings"
	"testing"
)

// TestRenderedData_HasNoOwnerReferences covers those that a template writes itself.
func TestCopy_LosesItsOwnerReferences(t *testing.T) {
	const copies = `{{ $_ := set .parameters.names.metadata "name" "copy" }}{{ toJson .parameters.names }}`
	f, _ := newDataFixture(t)
	f.apply(`{apiVersion: v1, kind: ConfigMap, data: {key: value},
  metadata: {name: source, ownerReferences: [{apiVersion: v1, kind: Service, name: owner, uid: u}]}}`)
	f.template("x", copies)
	f.instance("x", `valueFrom: {objectFieldRef: {apiVersion: v1, kind: ConfigMap, name: source, jsonPath: "."}}`)
	f.start()
	f.await("x", "Ready")
	f.equal([]any{f.field(configMapKind, "copy", "data", "key"), f.field(configMapKind, "copy", "metadata", "ownerReferences")}, "[value <nil>]")

	withoutOwners := strings.Replace(copies, "{{ toJson", `{{ $_ := unset .parameters.names.metadata "ownerReferences" }}{{ toJson`, 1)
	f.contains(f.plan(templateManifest("x", withoutOwners)), "0 of 1 instance would change")
}
