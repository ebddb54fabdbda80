package service_test

import (
	"crypto/ed25519"
	"strings"
	"testing"
	"time"

	jose "github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/operator/service/license"
)

func TestLicense_LimitsOnlyNewServices(t *testing.T) {
	f := newCluster(t)
	public, private, err := ed25519.GenerateKey(nil)
	f.must(err)
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.EdDSA, Key: private}, nil)
	f.must(err)
	issue := func(validity time.Duration) string {
		token, err := jwt.Signed(signer).Claims(license.License{
			Limits:   map[string]int{"PostgresCluster": 2},
			Fallback: &license.Grant{Limits: map[string]int{"*": 1}},
			Expiry:   jwt.NewNumericDate(time.Now().Add(validity)),
		}).Serialize()
		f.must(err)
		f.secrets.Store(token, true)
		return "stringData: {license: " + token + "}"
	}
	f.options.LicenseKey, f.options.LicenseSecret = public, types.NamespacedName{Namespace: f.namespace, Name: "their-license"}
	f.start(nil)
	f.createExternalSecret()
	f.create("postgres/a", "")
	for _, ref := range []string{"postgres/b", "postgres/c", "postgres/d"} {
		f.create(ref, "spec: {"+external+"}")
		f.wait(ref, "InstanceLimitExceeded")
	}

	f.create("Secret/their-license", issue(time.Hour))
	f.wait("postgres/b", "Ready")
	f.wait("postgres/c", "Ready")
	f.waitField("postgres/a", "status.message", "cloudnative-pg is not allowed by the license")
	f.waitField("postgres/d", "status.message", "PostgresCluster resources are limited to 2 by the license")
	f.create("CapabilityRequest/cache", "spec: {capabilities: [redis-operator]}")
	f.waitField("Capability/redis-operator", "status.reason", "LicenseSkipped")
	f.delete("CapabilityRequest/cache")
	f.remove("postgres/b")
	f.wait("postgres/d", "Ready")

	f.patch("Secret/their-license", issue(1500*time.Millisecond))
	f.waitEvents("LicenseInvalid", "LicenseSkipped", "InstanceLimitExceeded", "LicenseExpiredDowngrade")
	f.create("postgres/e", "spec: {"+external+"}")
	f.waitField("postgres/e", "status.message", "PostgresCluster resources are limited to 1 by the expired license")
	f.update("postgres/d", "deletionPolicy: Retain", "Ready")
	f.equal("releases", "[]", f.releases())
}

func TestCRDs_RejectInvalidSpecs(t *testing.T) {
	setupServer(t)
	f := (&cluster{}).in(t)
	for _, test := range []struct{ ref, spec, want string }{
		{db, "mode: shared", "Unsupported value"},
		{db, "mode: adopt", "requires adopt.name"},
		{db, "mode: external, external: {secretName: ''}", "spec.external.secretName"},
		{db, "managed: {instances: 0}", "spec.managed.instances"},
		{db, "managed: {storage: 10m}", "must be a size"},
		{db, "managed: {overrides: [1]}", "must be of type object"},
		{db, "deletionPolicy: Keep", "Unsupported value"},
		{db, "type: replication", "unknown field"},
		{"postgres/a.b", "", "DNS label"},
		{"postgres/" + strings.Repeat("a", 41), "", "at most 40"},
		{"clickhouse/a", "mode: external", "requires external.secretName"},
		{"redis/a", "mode: external", "requires external.secretName"},
		{"redis/a", "managed: {instances: 2}", "requires type replication"},
		{"meilisearch/a", "mode: adopt", "requires adopt.name"},
		{"meilisearch/a", "managed: {name: b}", "managed.name is not supported"},
		{"gateway/a", "", "spec.postgresRef: Required"},
		{"chatui/a", "", "spec.gatewayRef: Required"},
	} {
		err := server.admin.Create(t.Context(), f.object(test.ref, "spec: {"+test.spec+"}"), client.DryRunAll)
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s {%s}: got %v, want an error with %q", test.ref, test.spec, err, test.want)
		}
	}
}
