package e2e

// operatorGuides are the guides to operating zae that need no installation.
var operatorGuides = []guide{
	{page: "docs/operate/registries.md"},
	{page: "docs/operate/sign-in.md", after: steps{"whoami": prints("zaentrum-admin")}},
}

var serverGuides = []guide{
	{page: "docs/operate/servers.md", setup: func(s *shell) {
		s.run("zae addon remove example")
		s.apply(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: zae-backup},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`)
	}, after: steps{"kubectl create job": leaves("job/before-upgrade", ".status.succeeded", "1")}},
}

var zaeInstallGuide = guide{page: "docs/operate/install.md", setup: func(s *shell) {
	image := s.kubectl("get", "deploy/zae-api", "-o", "jsonpath={..image}")
	s.write("values.yaml", s.read("testbed-values.yaml")+"image: "+image+"\n")
}, after: steps{
	"zae uninstall":    deletes("deploy/zae-api"),
	"--export=objects": func(s *shell, _ string) { s.run("zae addon list") },
}}
