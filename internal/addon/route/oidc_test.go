package route

import (
	"strings"
	"testing"
)

func TestValidCallback(t *testing.T) {
	for want, callbacks := range map[bool]string{
		true:  "/ /user/oauth2/zae/callback /index.php?app=login&a=b app.immich:///oauth-callback audiobookshelf://oauth org.example:/a",
		false: "callback //example.org/a https://example.org/a HTTPS://example.org javascript:/a/ /a#b /a* /a\\b /.zae/sign-in /a/../.zae",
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
