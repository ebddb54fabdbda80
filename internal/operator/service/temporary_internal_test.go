package service

import (
	"context"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
)

func TestFollowTemporaryAddon_CreatedBetweenReads(t *testing.T) {
	service := &servicesv1.Service{Kind: servicesv1.KindPostgres, Spec: servicesv1.ServiceSpec{TemporaryAddon: "pr-1"}}
	service.Name = "pr-1"
	binding := servicesv1.Binding{Path: "database", Service: service.Ref(), Key: servicesv1.KeyURI}
	addon := &v1alpha1.ZaentrumAddon{}
	addon.Name = "pr-1"
	addon.Spec = v1alpha1.ZaentrumAddonSpec{Temporary: true, ValuesFrom: []v1alpha1.ValuesSource{binding.ValuesSource("pr-1")}}

	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	missing := func(_ context.Context, _ client.WithWatch, key client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	live := fake.NewClientBuilder().WithScheme(scheme).WithObjects(addon).WithInterceptorFuncs(interceptor.Funcs{Get: missing}).Build()
	tracker := scope.NewTracker()
	defer tracker.Queue.ShutDown()

	p := &pass{Scope: &scope.Scope{Live: live, Tracker: tracker, Service: service}}
	if err := p.followTemporaryAddon(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got := service.Status.Temporary; got != servicesv1.TemporaryClaimed {
		t.Errorf("the service is %q, want %q", got, servicesv1.TemporaryClaimed)
	}
}
