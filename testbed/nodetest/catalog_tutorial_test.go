package nodetest

import (
	"crypto/rand"
	"encoding/json"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

// TestTutorialAndCatalog follows the tutorial on an empty cluster, and then uses every built-in application. With make
// test-cluster, it pushes no image but zae's, so the cluster pulls what the charts name.
func TestTutorialAndCatalog(t *testing.T) {
	h, values := newEmptyCluster(t)
	h.extendTimeout(2 * time.Hour)
	h.followTutorial(values)
	for user, flags := range map[string]string{"viewer": "", "auditor": "", "operator": " --role zaentrum-admin"} {
		h.passwords[user] = dex.Password(h.run(0, "user add "+user+"@"+node.Domain+flags).Stdout)
	}
	h.useCatalog()
}

func newEmptyCluster(t *testing.T) (h *harness, values string) {
	t.Helper()
	if !existing {
		tier.Slow(t)
		h, values = newTutorialNode(t)
		h.must(h.PushCatalogImages(h.ctx, t.Output()))
		return h, values
	}
	if values = os.Getenv("ZAE_TEST_VALUES"); values == "" {
		t.Skip("needs a disposable cluster and ZAE_TEST_VALUES; see docs/development/testing.md")
	}
	cluster := stack.Existing{Kubeconfig: os.Getenv("KUBECONFIG"), Registry: os.Getenv("ZAE_TEST_REGISTRY"), Dir: scratch}
	if cluster.Kubeconfig == "" || cluster.Registry == "" {
		t.Fatal("set KUBECONFIG and ZAE_TEST_REGISTRY")
	}
	r, err := stack.OnExisting(cluster, stack.Options{Zae: zae, Namespace: "zaentrum"})
	h = wrap(t, r, err)
	if strings.Contains(h.kubectl("get", "crd", "-o", "name"), "zaentrum.io") {
		t.Fatal("zae is already installed; this test needs an empty cluster")
	}
	return h, values
}

func (h *harness) useCatalog() {
	// The browser's test ends the sessions of admin, so the CLI needs another account.
	u := newTutorial(h, "docs/start/tutorial.md")
	u.confirm = h.confirmAs("operator")
	u.follow("Sign in", "as operator")
	for _, app := range catalogApps {
		h.subtest(app.name, app.use)
	}
}

func (h *harness) subtest(name string, test func(*harness)) {
	h.Run(name, func(t *testing.T) {
		sub := *h
		sub.T = t
		test(&sub)
	})
}

// userToken signs in at the installation's provider.
func (h *harness) userToken(user string) (token string) {
	h.Helper()
	var err error
	if h.passwords == nil {
		token, err = h.Node.Identity.Token(user, "zae")
	} else {
		token, err = dex.Token(h.ctx, h.HTTP, "https://id."+node.Domain, user+"@"+node.Domain, h.passwords[user])
	}
	h.must(err)
	return token
}

func (app catalogApp) use(h *harness) {
	h.Cleanup(func() {
		if h.Failed() {
			h.Log(h.Kubectl(h.ctx, "", "logs", "--tail=30", "deploy/"+app.name))
		}
	})
	h.run(0, "addon add "+app.name+" --create-services --yes --wait --timeout 15m")
	h.wantNoRestart(app.name)
	text := rand.Text()
	app.save(app.signIn(h), text)
	h.subtest("browser", func(h *harness) {
		visit, err := json.Marshal(map[string]any{
			"addon": app.name, "domain": node.Domain, "text": text, "passwords": h.passwords, "zae": h.Binary(), "env": h.Env(),
		})
		h.must(err)
		h.browse("builtin.test.ts", "ZAE_E2E_VISIT="+string(visit))
	})
	h.Parallel() // only now, so that one browser runs at a time
	if app.name == "webdav" {
		h.subtest("uploads", func(h *harness) {
			v := visitApp(h, app.name, "admin")
			v.checkFailedUploads()
			v.checkLongUpload()
		})
	}
	h.subtest("restore", func(h *harness) { app.checkRestore(h, text) })
	h.subtest("stranger", app.checkStranger)
}

// suggestedRoute is a change of an addon's route.
type suggestedRoute struct {
	flags string
	// open is a path that a stranger can then read, if any. It shows that the route is in effect.
	open string
	// publishes is set if the admin chooses to show the private paths.
	publishes bool
	refused   bool
}

func passThrough(open string) suggestedRoute {
	return suggestedRoute{flags: "--role developers --pass-through", open: open}
}

var refusedPassThrough = suggestedRoute{flags: passThrough("").flags, refused: true}

// checkStranger asks for the application's content without credentials, under each route.
func (app catalogApp) checkStranger(h *harness) {
	status := func(path string) int {
		req, err := http.NewRequestWithContext(h.ctx, http.MethodGet, h.AddonURL(app.name)+path, nil)
		h.must(err)
		resp, err := h.HTTP.Transport.RoundTrip(req)
		h.must(err)
		defer resp.Body.Close()
		return resp.StatusCode
	}
	for _, route := range append([]suggestedRoute{{}}, app.routes...) {
		switch command := "addon upgrade " + app.name + " --yes --wait " + route.flags; {
		case route.refused:
			h.run(1, command, "has no sign-in of its own")
		case route.flags != "":
			h.run(0, command)
		}
		if route.open != "" {
			wait.For(h, route.open+" is public", func() error { return wait.Equal(status(route.open), http.StatusOK) })
		}
		hidden, refusals := append([]string{app.read}, app.private...), []int{http.StatusFound, http.StatusSeeOther, http.StatusUnauthorized, http.StatusForbidden}
		if route.publishes {
			hidden, refusals = hidden[:1], append(refusals, http.StatusNotFound)
		}
		for _, path := range hidden {
			if got := status(path); !slices.Contains(refusals, got) {
				h.Errorf("with the flags %q, a stranger gets %d for %s", route.flags, got, path)
			}
		}
	}
}
