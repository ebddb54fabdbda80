package nodetest

import (
	"encoding/base64"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/loadgen"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// shopFiles gives the chart of examples/pipeline a volume, a secret input, a generated value and a random key.
const shopFiles = `apiVersion: v1
kind: Secret
metadata: {name: "{{ .Release.Name }}-keys"}
stringData: {TOKEN: "{{ .Values.token }}", KEY: "{{ .Values.key }}", SALT: "{{ randAlphaNum 32 }}"}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: "{{ .Release.Name }}-files"}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: "{{ .Release.Name }}-files"}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {files: "{{ .Release.Name }}"}}
  template:
    metadata: {labels: {files: "{{ .Release.Name }}"}}
    spec:
      securityContext: {runAsUser: 1234, runAsGroup: 1234, fsGroup: 1234}
      volumes: [{name: data, persistentVolumeClaim: {claimName: "{{ .Release.Name }}-files"}}]
      containers:
        - name: files
          image: BUSYBOX
          command: [sh, -c, 'trap exit TERM; sleep 1d & wait']
          envFrom: [{secretRef: {name: "{{ .Release.Name }}-keys"}}]
          volumeMounts: [{name: data, mountPath: /data}]
`

// chartWithFiles returns the directory of that chart.
func (h shopHarness) chartWithFiles() string {
	h.Helper()
	dir := filepath.Join(h.TempDir(), "shop")
	h.must(os.CopyFS(dir, os.DirFS(filepath.Join(pipelineDir, "chart"))))
	template := strings.Replace(shopFiles, "BUSYBOX", h.Image("busybox:1"), 1)
	h.must(os.WriteFile(filepath.Join(dir, "templates", "files.yaml"), []byte(template), 0o600))

	const inputs = `"token": {"type": "string", "writeOnly": true}, "key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"},`
	schemaFile := filepath.Join(dir, "values.schema.json")
	schema, err := os.ReadFile(schemaFile)
	h.must(err)
	h.must(os.WriteFile(schemaFile, []byte(strings.Replace(string(schema), `"replicas":`, inputs+`"replicas":`, 1)), 0o600))
	return dir
}

// inFiles runs a command in the pod that has an addon's volume and keys.
func (h shopHarness) inFiles(addon, command string) string {
	h.Helper()
	pods := h.list("Pod", "files="+addon)
	h.must(wait.Len(pods, 1))
	return h.exec(strings.TrimPrefix(pods[0], "Pod/"), command)
}

// checkLacks fails if an addon's resource or any of its Secrets has one of the values.
func (h shopHarness) checkLacks(addon string, values ...string) {
	h.Helper()
	content := h.kubectl("get", "zaddon/"+addon, "-o", "yaml")
	const allData = `go-template={{range .items}}{{range .data}}{{.}} {{end}}{{end}}`
	for field := range strings.FieldsSeq(h.kubectl("get", "secrets", "-l", "zaentrum.io/addon="+addon, "-o", allData)) {
		decoded, err := base64.StdEncoding.DecodeString(field)
		h.must(err)
		content += string(decoded)
	}
	h.must(wait.That(strings.Contains(content, "token-of-"+addon+"."), "the Secrets of %s lack its own token", addon))
	for _, value := range values {
		h.must(wait.That(!strings.Contains(content, value), "%s has the value %q", addon, value))
	}
}

func TestRestore_FromAnotherAddon(t *testing.T) {
	const production, staging, branch = "shop", "shop-staging", "shop-pr-1"
	h := newShopHarness(t)
	add := "addon add " + h.chartWithFiles() + " --create-services --yes --wait --timeout 15m --set-string " + h.build("v1")
	for name, flags := range map[string]string{production: "", staging: " --access public", branch: " --temporary"} {
		token := filepath.Join(h.TempDir(), "token")
		h.must(os.WriteFile(token, []byte("token-of-"+name+"."), 0o600))
		h.run(0, add+" --name "+name+" --set-secret-file token="+token+flags)
		h.inFiles(name, "echo "+name+" >/data/file")
	}
	for range 3 {
		h.fetch(http.MethodPost, production)
	}
	id := h.runTask("action: Backup, addon: "+production, "").Backup.ID
	h.waitPhase(production, "Ready")

	const printKeys = `echo "$KEY $SALT"`
	productionKeys := h.inFiles(production, printKeys)
	stagingKeys := h.inFiles(staging, printKeys)
	productionPod := h.servingPod(production)
	password, err := base64.StdEncoding.DecodeString(h.get("secret/shop-postgres-connection", ".data.password"))
	h.must(err)
	productionSecrets := []string{"token-of-shop.", string(password), "bind.postgres.shop\n", "@shop-rw."}
	checkData := func(addon, file, rows string) {
		h.Helper()
		h.must(wait.Equal(h.inFiles(addon, "cat /data/file"), file))
		h.must(wait.Contains(h.fetch(http.MethodGet, addon), ", "+rows+" orders"))
	}

	h.run(3, "addon restore shop-staging --yes --backup "+id, "belongs to shop", "--from shop")
	h.run(1, "addon restore shop-staging --from shop --yes --keep-secrets", "wider in: access")
	checkData(staging, staging, "0")
	h.run(0, "addon upgrade shop-staging --access signed-in --yes --wait")
	h.run(1, "addon restore shop-staging --from shop --yes", "generated values differ", "key", "SALT")

	client := loadgen.NewClient(h.Real, production, false)
	defer client.Close()
	h.expectNoFailedRequest(client, "the copy", func() {
		h.Log(h.run(0, "addon restore shop-staging --from shop --yes --keep-secrets"))
	})
	h.must(wait.Equal(h.servingPod(production), productionPod))
	checkData(staging, production, "3")
	h.must(wait.Equal(h.inFiles(staging, printKeys), stagingKeys))
	h.checkLacks(staging, append(strings.Fields(productionKeys), productionSecrets...)...)
	h.must(wait.Equal(h.get("zaddon/"+staging, ".status.backups.restoredFrom"), ""))

	h.Log("a pipeline fills a branch, with production's generated values")
	fillBranch := func(token string, exit int) {
		h.Helper()
		args := strings.Fields("addon restore shop-pr-1 --from shop --yes --keep-secrets=false")
		r, err := h.Zae(h.ctx, stack.Call{Args: args, Env: []string{"ZAE_TOKEN=" + token}})
		h.must(err)
		h.Log(r)
		h.must(wait.Equal(r.Exit, exit))
	}
	fillBranch(h.branchToken, 5)
	fillBranch(strings.TrimSpace(h.run(0, "token create fill --addon shop --addon shop-pr-*").Stdout), 0)
	checkData(branch, production, "3")
	h.must(wait.Equal(h.inFiles(branch, printKeys), productionKeys))
	h.checkLacks(branch, productionSecrets...)
	h.checkNoSecrets(append(strings.Fields(productionKeys), productionSecrets[:2]...)...)
}
