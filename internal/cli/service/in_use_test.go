package service

import (
	"testing"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestRebindHint_NamesTheBoundInputs(t *testing.T) {
	t.Parallel()
	addon := &apitype.AddonChart{Name: "notes", SecretRefs: map[string]apitype.SecretRef{}}
	bindings := map[string]servicesv1.Binding{}
	for path, source := range map[string]string{"db.url": "postgres/main", "db.host": "postgres/main:host", "cache": "redis/main"} {
		binding, err := servicesv1.ParseBinding(path, source)
		if err != nil {
			t.Fatal(err)
		}
		bindings[path] = binding
		addon.SecretRefs[path] = apitype.SecretRef{Name: binding.Service.BindingSecretName(addon.Name), Key: binding.Key}
	}

	service := bindings["db.url"].Service
	want := "remove the addon: zae addon remove notes; or bind it to another service: " +
		"zae addon upgrade notes --bind db.host=postgres/OTHER:host --bind db.url=postgres/OTHER --wait"
	if got := rebindHint(addon, service); got != want {
		t.Errorf("got %q, want %q", got, want)
	}

	service.Name = "previous"
	want = "notes is no longer bound to it; wait for its rollout: zae addon status notes --watch"
	if got := rebindHint(addon, service); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
