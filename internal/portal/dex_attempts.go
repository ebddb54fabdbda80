package portal

import (
	"bytes"
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"golang.org/x/time/rate"

	addonroute "zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
)

const (
	// One client address or known browser gets a burst of wrong passwords for an account, and then one a minute. All
	// unknown browsers together get accountShare times that.
	failureBurst      = 5
	failuresPerSecond = 1.0 / 60
	accountShare      = 4

	// guessesPerDay wrong passwords for one account are a problem, even if they stay below those limits.
	// A new password, or a day without guessing, resolves it.
	guessesPerDay = accountShare * failureBurst

	knownBrowserLifetime = 365 * 24 * time.Hour
)

var errWrongPassword = fault.New(fault.Forbidden, "wrong password")

// passwordAttempts slows and audits wrong passwords at Dex's form. A browser that has entered an account's password before
// has a limit of its own, so others cannot lock it out.
type passwordAttempts struct {
	account               func(email string) *dex.Account
	audit                 *audit.Logger
	now                   func() time.Time
	perSource, perAccount *rateLimiter
	// guesses only counts, and delays nothing.
	guesses *rateLimiter
}

func (s *Server) newPasswordAttempts() *passwordAttempts {
	return &passwordAttempts{
		account:    s.people.AccountByEmail,
		audit:      s.audit,
		now:        s.o.Now,
		perSource:  newRateLimiter(failuresPerSecond, failureBurst, s.o.Now),
		guesses:    newRateLimiter(guessesPerDay/(24*time.Hour).Seconds(), guessesPerDay-1, s.o.Now),
		perAccount: newRateLimiter(accountShare*failuresPerSecond, accountShare*failureBurst, s.o.Now),
	}
}

// submittedLogin reads the form's address as Dex does, and leaves the body unread.
func submittedLogin(r *http.Request) (string, error) {
	body, err := io.ReadAll(r.Body)
	form := r.Clone(r.Context())
	r.Body, form.Body = io.NopCloser(bytes.NewReader(body)), io.NopCloser(bytes.NewReader(body))
	return strings.ToLower(form.FormValue("login")), err
}

// knownBrowserCookie proves that a browser has entered the present password. The hash's salt makes it unpredictable.
func knownBrowserCookie(account *dex.Account) *http.Cookie {
	mac := hmac.New(sha256.New, account.Hash)
	mac.Write([]byte(account.Email))
	return &http.Cookie{
		Name:     "__Host-zae-known-" + addonroute.SecretHash(account.Email)[:8],
		Value:    fmt.Sprintf("%.16x", mac.Sum(nil)),
		Path:     "/",
		MaxAge:   int(knownBrowserLifetime.Seconds()),
		Secure:   true,
		HttpOnly: true,
		SameSite: http.SameSiteLaxMode,
	}
}

func isKnownBrowser(r *http.Request, account *dex.Account) bool {
	if account == nil || account.NeedsPassword() {
		return false
	}
	want := knownBrowserCookie(account)
	got, err := r.Cookie(want.Name)
	return err == nil && hmac.Equal([]byte(got.Value), []byte(want.Value))
}

// begin counts an attempt as a failure until finish sees Dex's response. It returns nil if the attempt must wait. An
// unknown address is treated alike, so that the limit does not reveal who has an account.
func (a *passwordAttempts) begin(r *http.Request, login string) (finish func(*http.Response) error) {
	account, now := a.account(login), a.now()
	limiters := []*rate.Limiter{a.perSource.limiterFor("address " + clientAddress(r) + "\n" + login), a.perAccount.limiterFor(login)}
	if isKnownBrowser(r, account) {
		limiters = []*rate.Limiter{a.perSource.limiterFor("known\n" + login)}
	}

	var taken []*rate.Reservation
	refund := func() {
		for _, reservation := range taken {
			reservation.CancelAt(now)
		}
	}

	for _, limiter := range limiters {
		reservation := limiter.ReserveN(now, 1)
		if taken = append(taken, reservation); reservation.DelayFrom(now) > 0 {
			refund()
			return nil
		}
	}

	return func(response *http.Response) error {
		wrong := response.StatusCode == http.StatusUnauthorized
		if !wrong {
			refund()
		}
		if account == nil || r.URL.Path != "/auth/local/login" { // a connector's user may have the same address
			return nil
		}
		if wrong {
			a.recordFailure(r, account)
		}

		if response.StatusCode == http.StatusSeeOther {
			response.Header.Add("Set-Cookie", knownBrowserCookie(account).String())
		}
		return nil
	}
}

// recordFailure writes to the audit log, from which every replica learns of sustained guessing.
func (a *passwordAttempts) recordFailure(r *http.Request, account *dex.Account) {
	user := &auth.Person{Subject: account.Subject()}
	user.Username = account.Name
	a.audit.Refusal(r.Context(), user, "", errWrongPassword)
	if a.guesses.limiterFor(account.Email).AllowN(a.now(), 1) {
		return
	}
	address := cmp.Or(strings.TrimSpace(clientAddress(r)), r.RemoteAddr)
	a.audit.Guessing(r.Context(), user, fmt.Sprintf("at least %d wrong passwords, the last from %s", guessesPerDay, httpx.Sanitize(address)))
}
