package firstday

import (
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	zoidc "github.com/zitadel/oidc/v3/pkg/oidc"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/oidc"
)

var yamlBlock = regexp.MustCompile("(?s)```yaml\n(.*?)```")

// recipes returns the YAML blocks of each section of docs/operate/providers.md.
func recipes(t *testing.T) map[string][]string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(testbed.Root(), "docs/operate/providers.md"))
	if err != nil {
		t.Fatal(err)
	}
	all := map[string][]string{}
	for _, section := range strings.Split(string(text), "\n## ")[1:] {
		title, _, _ := strings.Cut(section, "\n")
		for _, block := range yamlBlock.FindAllStringSubmatch(section, -1) {
			all[title] = append(all[title], block[1])
		}
	}
	return all
}

func TestRecipes_ValuesAreAccepted(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newHarness(t)
	for _, blocks := range recipes(t) {
		h.run(0, "install --export=objects --image zae --url https://zae.example.org -f "+h.write("values.yaml", blocks[len(blocks)-1]))
	}
}

// dexRecipe returns the documented configuration and values for a Dex at address.
func (h *harness) dexRecipe(address string) (config, values string) {
	local := strings.NewReplacer("https://id.example.org", "http://"+address, "0.0.0.0:5556", address, "https://zae.example.org", h.url)
	blocks := recipes(h.T)["Dex"]
	return local.Replace(blocks[0]), local.Replace(blocks[1])
}

// startFakeDex starts the testbed's provider with Dex's rules and the clients of a Dex configuration.
func (h *harness) startFakeDex(address, config string) (stop func()) {
	h.Helper()
	var dex struct {
		Web             oidc.Dex
		StaticClients   []oidc.Client
		StaticPasswords []struct {
			Username, Email string
			Groups          []string
		}
	}
	h.must(yaml.Unmarshal([]byte(config), &dex))
	for i := range dex.StaticClients {
		dex.StaticClients[i].Grants = []zoidc.GrantType{zoidc.GrantTypeCode, zoidc.GrantTypeDeviceCode, zoidc.GrantTypeRefreshToken}
	}
	admin := dex.StaticPasswords[0]
	p, err := oidc.Serve(h.ctx, oidc.Options{
		Addr: address, Dex: &dex.Web, Clients: dex.StaticClients, Users: []oidc.User{{Name: admin.Username, Email: admin.Email, Roles: admin.Groups}},
	})
	h.must(err)
	h.approve = func(address, _ string) error {
		if u, err := url.Parse(address); err == nil && u.Query().Has("user_code") {
			return p.ApproveDevice(u.Query().Get("user_code"), admin.Username)
		}
		callback, err := oidc.Authorize(h.ctx, address, admin.Username)
		if err != nil {
			return err
		}
		res, err := http.Get(callback) //nolint:noctx // the CLI's loopback listener
		if err != nil {
			return err
		}
		return res.Body.Close()
	}
	return func() { h.must(p.Stop(0)) }
}

const dexUser = "admin@example.org"

func (h *harness) startRealDex(program, address, config string) (stop func()) {
	h.Helper()
	h.env = append(h.env, "ADMIN_PASSWORD_HASH=$2a$10$2b2cU8CPhOTaGrs1HRQuAueS7JTT5ZHsHSzYiFPm1leZck7Mc8T4W") // of "password"
	inMemory := strings.Replace(config, "sqlite3\n  config: {file: /var/dex/dex.db}", "memory", 1)
	return h.start(address, program, "serve", h.write("dex.yaml", inMemory))
}

// checkDexRecipe checks the recipe, its documented limits and two mistakes. The fake and the real Dex must both pass.
func (h *harness) checkDexRecipe(start func(address, config string) (stop func()), withPage bool) {
	address := h.freeAddress()
	config, values := h.dexRecipe(address)
	stop := start(address, config)
	h.expect(h.serve("-f", h.write("values.yaml", values)), 0)
	for _, login := range []string{"login", "login --device"} {
		h.expect(h.runAs(dexUser, strings.Fields(login)...), 0, "as admin;")
		h.expireSession()
		h.run(0, "whoami", "user admin ", "roles zaentrum-admin admin yes")
	}
	h.run(0, "doctor")
	if withPage {
		if text := h.visitPage(dexUser); !strings.Contains(text, "grant refresh_token: 200") {
			h.Errorf("the page:\n%s", text)
		}
	}

	h.Log("a second machine ends the first session")
	first := h.env
	h.env = append(h.env[:len(h.env):len(h.env)], "HOME="+h.TempDir())
	h.expect(h.runAs(dexUser, "login"), 0)
	h.run(3, "logout --all", "does not support revocation")
	h.env = first
	h.expireSession()
	h.run(5, "whoami", "state expired")

	h.Log("the CLI's client lists a redirect URI, and no origin is allowed")
	stop()
	fixed := "http://" + h.freeAddress() + "/callback"
	config = strings.NewReplacer("name: zae CLI", "name: zae CLI\n    redirectURIs: ["+fixed+"]", "allowedOrigins: ["+h.url, "allowedOrigins: [").Replace(config)
	defer start(address, config)()
	h.expect(h.serve("-f", "values.yaml"), 0)
	h.run(5, "login", "does not allow the redirect URI", "remove the client's redirectURIs")
	h.expect(h.runAs(dexUser, "login", "--redirect-uri", fixed), 0)
	h.run(1, "doctor", "web.allowedOrigins")
}

func TestDexRecipe_Fake(t *testing.T) {
	t.Parallel()
	h := newHarness(t)
	t.Log("counterpart: a fake Dex")
	h.checkDexRecipe(h.startFakeDex, false)
}

func TestDexRecipe_Real(t *testing.T) {
	tier.Slow(t)
	program := tier.Program(t, "dex")
	t.Parallel()
	h := newHarness(t)
	h.checkDexRecipe(func(address, config string) func() { return h.startRealDex(program, address, config) }, true)
}
