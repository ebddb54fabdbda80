package route

import (
	"reflect"
	"strings"
	"testing"
)

func TestValidCallback(t *testing.T) {
	for want, callbacks := range map[bool]string{
		true:  "/ /user/oauth2/zae/callback /index.php?app=login&a=b app.immich:///oauth-callback audiobookshelf://oauth org.example:/a",
		false: "callback //example.org/a https://example.org/a HTTPS://example.org javascript:/a/ /a#b /a* /a\\b /.zae/sign-in /a/../.zae /%zz",
	} {
		for callback := range strings.FieldsSeq(callbacks) {
			if ValidCallback(callback) != want {
				t.Errorf("ValidCallback(%q) is %t", callback, !want)
			}
		}
	}
}

func TestSetCA_KeepsOnlyCertificates(t *testing.T) {
	const certificate = "-----BEGIN CERTIFICATE-----\nYQ==\n-----END CERTIFICATE-----\n"
	var apps Apps
	if apps.SetCA([]byte(certificate + strings.ReplaceAll(certificate, "CERTIFICATE", "PRIVATE KEY") + certificate)); apps.CA != certificate+certificate {
		t.Errorf("got %q", apps.CA)
	}
}

func TestHostAliases(t *testing.T) {
	for ip, want := range map[string][]any{
		"":          {},
		"192.0.2.1": {map[string]any{"ip": "192.0.2.1", "hostnames": []any{"notes.apps.example.org"}}},
	} {
		apps := Apps{Domain: "apps.example.org:8443", IngressIP: ip}
		if got := apps.HostAliases("notes"); !reflect.DeepEqual(got, want) {
			t.Errorf("with the ingress IP %q: got %v, want %v", ip, got, want)
		}
	}
}
