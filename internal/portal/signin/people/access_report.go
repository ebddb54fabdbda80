package people

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// accessReport lists what ends for a reason, and what remains. It must be called before the access ends.
func (s *Service) accessReport(ctx context.Context, user store.User, why reason) (*apitype.AccessEnded, error) {
	held, err := s.describe(ctx, &user)
	if err != nil {
		return nil, err
	}

	report := &apitype.AccessEnded{SignIns: len(held.SignIns), Sessions: len(held.Sessions)}
	if why == nameTaken {
		report.Ended = append(report.Ended, "all access of the former account "+accountLabel(&user))
	}
	if report.SignIns > 0 {
		report.Ended = append(report.Ended, display.Count(report.SignIns, "sign-in"))
	}
	if report.Sessions > 0 {
		report.Ended = append(report.Ended, display.Count(report.Sessions, "session")+" on applications")
	}

	if why.revokesSecrets() {
		report.Passwords = held.Passwords
		report.Tokens = held.Tokens
	}

	for _, password := range report.Passwords {
		report.Ended = append(report.Ended, fmt.Sprintf("password %q (for %s, %s)", password.Name, password.Addon, lastUse(password.UsedAt)))
	}

	for _, token := range report.Tokens {
		report.Ended = append(report.Ended, tokenLabel(token))
	}

	report.Remaining = remainingSecrets(held, why)
	if why == signedOut && !held.HasPassword && !user.Blocked {
		report.Remaining = append(report.Remaining, s.providerSession(held.ID))
	}
	knownToApplications := user.Name != "" || user.Assigned
	if knownToApplications && why != accountUnblocked {
		report.Remaining = append(report.Remaining, s.applicationKeys(ctx)...)
	}
	if why == nameTaken || why == accountUnblocked {
		return report, nil
	}

	namesakes, err := s.namesakes(ctx, &user)
	if err != nil {
		return nil, err
	}

	for _, other := range namesakes {
		report.Remaining = append(report.Remaining, fmt.Sprintf("another account with this name, %s: zae user show %s", accountLabel(&other), other.ID()))
	}
	return report, nil
}

func remainingSecrets(held apitype.User, why reason) (all []string) {
	if why.revokesSecrets() {
		return nil
	}
	if len(held.Passwords) > 0 {
		all = append(all, fmt.Sprintf("%s for other clients: zae user revoke %s", display.Count(len(held.Passwords), "password"), held.ID))
	}
	for _, token := range held.Tokens {
		all = append(all, fmt.Sprintf("API token %q: zae token revoke %s", token.Name, token.ID))
	}
	return all
}

// providerSession describes what a sign-out cannot end for a user whose password zae does not manage.
func (s *Service) providerSession(userID string) string {
	const session = "the session at the identity provider: this person can sign in again at once"
	if s.Bundled() { // its refresh tokens are deleted
		return session + ". To prevent that, block them: zae user block " + userID
	}
	return session + ", and with some providers a copied refresh token can still be used. To prevent both, block them: zae user block " + userID
}

// applicationKeys names the addons on which credentials that zae did not issue still work.
func (s *Service) applicationKeys(ctx context.Context) []string {
	const text = "keys and sessions that an application issued itself, which work on its public paths; revoke them in "
	ctx, cancel := context.WithTimeout(ctx, s.Timing.Timeouts.CacheReload)
	defer cancel()
	addons, err := s.Cluster.List(ctx)
	if err != nil { // access must end even while the cluster is unavailable
		return []string{text + "the application"}
	}
	var names []string
	for _, addon := range addons {
		if skipsSignIn(addon.DeployedRoute()) {
			names = append(names, addon.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	slices.Sort(names)
	return []string{text + strings.Join(names, ", ")}
}

// skipsSignIn reports whether a request can reach an isolated application without zae's sign-in.
func skipsSignIn(r *v1alpha1.Route) bool {
	if !r.Isolated() {
		return false
	}
	return r.Access == v1alpha1.AccessPublic || r.PassThrough || len(r.PublicPaths) > 0
}

// accountLabel distinguishes accounts with the same name.
func accountLabel(u *store.User) string { return httpx.Sanitize(cmp.Or(u.Claims.Email, u.ID())) }

func tokenLabel(token apitype.Token) string {
	scope := token.Role
	if len(token.Addons) > 0 {
		scope = "for " + strings.Join(token.Addons, ", ")
	}
	return fmt.Sprintf("API token %q (%s, %s)", token.Name, scope, lastUse(token.UsedAt))
}

func lastUse(at *metav1.Time) string {
	if at == nil {
		return "never used"
	}
	return "last used on " + at.UTC().Format(time.DateOnly)
}

// namesakes returns the live accounts that have a user's name only at the provider. They may be the same person's.
func (s *Service) namesakes(ctx context.Context, user *store.User) ([]store.User, error) {
	if user.Name == "" {
		return nil, nil
	}
	found, err := s.Store.SearchUsers(ctx, user.Name, 0, maxPageSize)
	if err != nil {
		return nil, err
	}
	return s.onlyLive(slices.DeleteFunc(found, func(other store.User) bool {
		return other.Name != "" || store.FoldName(loginOf(&other)) != store.FoldName(user.Name)
	}))
}

// onlyLive returns the accounts to which a person can sign in.
func (s *Service) onlyLive(users []store.User) (live []store.User, _ error) {
	for _, user := range users {
		if _, err := s.overlayAccount(&user); err != nil {
			return nil, err
		}
		if _, current := s.provider.identityOf(&user.Account); current && !user.Blocked {
			live = append(live, user)
		}
	}
	return live, nil
}
