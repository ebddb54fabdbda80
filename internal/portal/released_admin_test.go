package portal_test

import (
	"net/http"

	"golang.org/x/crypto/bcrypt"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
)

const releasedPassword = "seven herons crossed quietly"

// releasedAdmin has the credentials that a release issued to the admin dev, who chose releasedPassword.
type releasedAdmin struct {
	Browser                             http.Header
	CLI, APIToken, ScopedToken, Revoked string
}

func (h *hostFixture) recordAdmin() *releasedAdmin {
	invitation := apitype.AccountChange{Action: "add", User: "dev@example.org", Roles: []string{"staff", "zaentrum-admin"}, LinkHash: dex.LinkHash("link")}
	h.expect("POST", apitype.PathAccountChanges, invitation, http.StatusOK, &apitype.Account{})
	h.eventually("the password is chosen", func() error {
		choice := apitype.LinkPasswordRequest{Secret: "link", Password: releasedPassword}
		return h.do("POST", apitype.PathLinkPassword, choice, bearer("")).wantStatus(http.StatusOK)
	})
	admin := &releasedAdmin{Browser: http.Header{}}
	h.browserSignIn(h.enterPassword())(&http.Request{Header: admin.Browser})
	admin.CLI = decoded[apitype.NewSignIn](h.fixture, h.do("POST", apitype.PathSignIns, cliExchange, bearer(h.enterPassword()))).Token

	create := func(request string) apitype.Token {
		return decoded[apitype.Token](h.fixture, h.do("POST", apitype.PathTokens, request, bearer(admin.CLI)))
	}
	admin.APIToken = create(`{"name": "all", "role": "admin"}`).Token
	admin.ScopedToken = create(`{"name": "ci", "role": "admin", "addons": ["notes"]}`).Token
	revoked := create(`{"name": "old", "role": "admin"}`)
	h.must(h.do("DELETE", apitype.PathTokens+"/"+revoked.ID, nil).wantStatus(http.StatusOK))
	admin.Revoked = revoked.Token
	return admin
}

func (h *hostFixture) expectReleasedAdmin(admin *releasedAdmin) {
	h.t.Helper()
	browser := func(r *http.Request) { r.Header = admin.Browser.Clone() }
	for _, credential := range []func(*http.Request){browser, bearer(admin.CLI), bearer(admin.APIToken)} {
		h.must(h.do("GET", apitype.PathUsers, nil, credential).wantStatus(http.StatusOK))
	}
	const change = `{"suspend": true}`
	h.must(h.do("PATCH", chartPath("notes"), change, bearer(admin.ScopedToken)).wantStatus(http.StatusAccepted))
	h.must(h.do("PATCH", chartPath("wiki"), change, bearer(admin.ScopedToken)).wantStatus(http.StatusForbidden))
	h.expectMe(bearer(admin.Revoked), http.StatusUnauthorized)

	users := dex.NewList("Password")
	h.must(h.cluster.List(h.t.Context(), users, client.InNamespace(h.namespace)))
	hashes := map[string][]byte{}
	for _, user := range users.Items {
		account := dex.Decode(&user)
		hashes[account.Name] = account.Hash
	}
	h.must(bcrypt.CompareHashAndPassword(hashes["dev"], []byte(releasedPassword)))
}
