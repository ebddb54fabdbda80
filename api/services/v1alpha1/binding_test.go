package v1alpha1_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/validate/content"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

func TestParseBinding(t *testing.T) {
	for source, want := range map[string]string{
		"postgres/main": "postgres/main:uri", "RedisInstance/cache:host": "redis/cache:host",
		"main": "", "mysql/main": "", "postgres/": "", "postgres/a.b": "", "postgres/main:": "", "postgres://u:hunter2@db": "",
	} {
		b, err := servicesv1.ParseBinding("a.b", source)
		if (err == nil && b.Source() != want) || (err != nil && (want != "" || strings.Contains(err.Error(), "hunter2"))) {
			t.Errorf("%s: got %v, %v; want %q", source, b, err, want)
		}
	}
}

func TestBindings_IncludesRevisionsInUse(t *testing.T) {
	from := func(name string) []v1alpha1.ValuesSource {
		return []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: "zaentrum-addon-notes-" + name, ValuesKey: "uri"}}
	}
	a := &v1alpha1.ZaentrumAddon{}
	a.Name, a.Spec.ValuesFrom = "notes", from("values-abc")
	a.Status.History = []v1alpha1.Installation{{ValuesFrom: from("bind.redis.deployed")}, {ValuesFrom: from("bind.redis.serving"), Ready: true}, {ValuesFrom: from("bind.redis.old")}}
	if got := servicesv1.Bindings(a); len(got) != 2 || got[1].Source() != "redis/serving:uri" {
		t.Errorf("before the deployed revision is healthy: got %v", got)
	}
	a.Status.History[0].Ready = true
	if got := servicesv1.Bindings(a); len(got) != 1 || got[0].Source() != "redis/deployed:uri" {
		t.Errorf("got %v", got)
	}
}

func FuzzBinding(f *testing.F) {
	f.Add("postgres/main:password")
	f.Fuzz(func(t *testing.T, source string) {
		b, err := servicesv1.ParseBinding("a.b", source)
		if err != nil {
			return
		}
		entry := b.ValuesSource("notes")
		if got, _ := servicesv1.BindingOf("notes", entry); got != b || len(content.IsDNS1123Subdomain(entry.Name)) > 0 {
			t.Errorf("%v became %v and then %v", b, entry, got)
		}
		if _, ok := servicesv1.BindingOf("other", entry); ok {
			t.Errorf("another addon can use %s", entry.Name)
		}
	})
}
