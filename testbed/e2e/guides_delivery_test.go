package e2e

import (
	"encoding/base64"
	"strings"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
)

// deliveryGuides describe how a chart is published, deployed without a terminal, and debugged.
var deliveryGuides = []guide{
	{page: "docs/addons/troubleshoot.md", setup: installExample, after: steps{
		"addon restart": func(s *shell, _ string) {
			// The annotation further down needs a later time, in whole seconds.
			wait.For(s, "a second has passed", func() error {
				return wait.NotContains(s.get("zaddon/example", ".metadata.annotations"), time.Now().UTC().Format("2006-01-02T15:04:05"))
			})
			leaves("deploy/example-worker", ".metadata.generation", "2")(s, "")
		},
		"kubectl annotate": leaves("deploy/example-worker", ".metadata.generation", "3"),
	}},
	{page: "docs/addons/gitops.md", setup: installExample, after: steps{
		"addon export": func(s *shell, _ string) {
			s.write("example.yaml", strings.Replace(s.read("example.yaml"), `database.url: ""`, "database.url: postgres://db/example", 1))
		},
		"kubectl wait": func(s *shell, _ string) {
			s.waitField("secret/example-env", ".data.database-url", base64.StdEncoding.EncodeToString([]byte("postgres://db/example")))
		},
	}},
	chartGuide,
}
