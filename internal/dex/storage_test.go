package dex

import (
	"context"
	"errors"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"zaentrum.io/zae/internal/apitype"
)

// A refresh token that outlived a reset would obtain tokens for the new password.
func TestChange_ResetsOnlyAfterRevoking(t *testing.T) {
	unavailable := errors.New("unavailable")
	cluster := fake.NewClientBuilder().Build()
	s := Storage{Client: cluster, Namespace: "zae", Fault: func(err error) error { return err }}
	change := apitype.AccountChange{Action: apitype.AccountAdd, User: "dev@example.org", PasswordHash: unusableHash}
	account, err := s.Change(t.Context(), change, time.Now())
	for _, id := range []string{account.UserID, "other"} {
		err = errors.Join(err, cluster.Create(t.Context(), &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": apiVersion, "kind": "RefreshToken",
			"metadata": map[string]any{"namespace": "zae", "name": id}, "claims": map[string]any{"userID": id},
		}}))
	}
	if err != nil {
		t.Fatal(err)
	}
	stored := func(kind string) []unstructured.Unstructured {
		list := NewList(kind)
		if err := cluster.List(t.Context(), list); err != nil {
			t.Fatal(err)
		}
		return list.Items
	}

	change.Action = apitype.AccountResetPassword
	s.Client = interceptor.NewClient(cluster, interceptor.Funcs{
		Delete: func(context.Context, client.WithWatch, client.Object, ...client.DeleteOption) error {
			return unavailable
		},
	})
	if _, err := s.Change(t.Context(), change, time.Now()); !errors.Is(err, unavailable) || Decode(&stored("Password")[0]).Stamp != account.Stamp {
		t.Errorf("a reset that cannot revoke returned %v, and stored %v", err, stored("Password"))
	}
	s.Client = cluster
	_, err = s.Change(t.Context(), change, time.Now())
	if left := stored("RefreshToken"); err != nil || len(left) != 1 || left[0].GetName() != "other" {
		t.Errorf("the second attempt returned %v, and left %v", err, left)
	}
}
