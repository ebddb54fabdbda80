package removal

import (
	"context"
	"errors"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// skewedServer answers a write with the managed fields of an API server whose clock is far from the local one.
type skewedServer struct {
	client.Writer
	now metav1.Time
}

func (s skewedServer) Patch(_ context.Context, o client.Object, _ client.Patch, options ...client.PatchOption) error {
	s.track(o, new(client.PatchOptions).ApplyOptions(options).FieldManager)
	return nil
}

func (s skewedServer) Update(_ context.Context, o client.Object, options ...client.UpdateOption) error {
	update := new(client.UpdateOptions).ApplyOptions(options)
	if len(update.DryRun) == 0 {
		return errors.New("the update is not a dry run")
	}
	s.track(o, update.FieldManager)
	return nil
}

func (s skewedServer) track(o client.Object, manager string) {
	o.SetManagedFields([]metav1.ManagedFieldsEntry{
		{Manager: "helm", Time: &metav1.Time{Time: s.now.Add(-time.Hour)}},
		{Manager: manager, Time: &s.now},
	})
}

func TestRemoval_UsesTheClockOfTheAPIServer(t *testing.T) {
	server := skewedServer{now: metav1.Date(2100, 1, 2, 3, 4, 5, 0, time.UTC)}
	resource := &unstructured.Unstructured{}
	resource.SetUID("a")

	if got, err := ServerTime(t.Context(), server, resource); err != nil || !got.Equal(&server.now) {
		t.Errorf("ServerTime returned %v and %v, want %v", got, err, server.now)
	}

	var deleted *unstructured.Unstructured
	confirmed := Removal{Client: server, Owner: "zae", Resource: resource, Data: v1alpha1.ChoiceDelete}
	err := confirmed.Run(t.Context(), func(recorded *unstructured.Unstructured) error {
		deleted = recorded
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for delay, want := range map[time.Duration]bool{time.Minute: true, 6 * time.Minute: false} {
		deleted.SetDeletionTimestamp(&metav1.Time{Time: server.now.Add(delay)})
		if got := v1alpha1.RemovalDeletesData(deleted); got != want {
			t.Errorf("a deletion after %s deletes the data: %t, want %t", delay, got, want)
		}
	}
}
