package cluster

import (
	"errors"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/fault"
)

func TestFault_NamesOnlyTheQuota(t *testing.T) {
	denial := errors.New("exceeded quota: team, requested: secrets=1, used: secrets=4, limited: secrets=4")

	err := Fault(apierrors.NewForbidden(schema.GroupResource{Resource: "secrets"}, "x", denial), "create addon notes")

	const want = "cannot create addon notes: denied by the cluster (Forbidden); it exceeds ResourceQuota team"
	if got := fault.From(err); got.Message != want || got.Code != fault.Refused {
		t.Errorf("got %q with the code %s, want %q", got.Message, got.Code, want)
	}
}
