package people

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/store"
)

type revocations = map[string]store.Millis

func claimsAt(second int64, roles ...string) store.Claims {
	return store.Claims{IssuedAt: time.Unix(second, 0), Roles: roles, RolesKnown: true}
}

func TestSupersedes(t *testing.T) {
	withoutRoleClaim := store.Claims{IssuedAt: time.Unix(9, 0)}
	for name, c := range map[string]struct {
		token, stored store.Claims
		want          bool
	}{
		"newer":                         {claimsAt(2, "admin"), claimsAt(1), true},
		"older":                         {claimsAt(1), claimsAt(2, "admin"), false},
		"identical":                     {claimsAt(1), claimsAt(1), false},
		"same second, fewer roles":      {claimsAt(1), claimsAt(1, "admin"), true},
		"same second, more roles":       {claimsAt(1, "admin"), claimsAt(1), false},
		"newer, without the role claim": {withoutRoleClaim, claimsAt(1), false},
		"older, with the role claim":    {claimsAt(1), withoutRoleClaim, true},
	} {
		if got := supersedes(c.token, c.stored); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}

func TestRolesInAPI(t *testing.T) {
	for name, c := range map[string]struct {
		account              store.Claims
		revoked              revocations
		machine, hasPassword bool
		wantAdmin            bool
	}{
		"newest token":                 {account: claimsAt(4), wantAdmin: true},
		"a newer token lacks the role": {account: claimsAt(6)},
		"revoked, and assigned again":  {account: claimsAt(7, "admin"), revoked: revocations{"admin": 6000}},
		"revoked as it was issued":     {account: claimsAt(5), revoked: revocations{"admin": 5000}},
		"revoked before it was issued": {account: claimsAt(4), revoked: revocations{"admin": 4000}, wantAdmin: true},
		"service account":              {account: claimsAt(6), machine: true, wantAdmin: true},
		"bundled provider":             {account: claimsAt(6), hasPassword: true, wantAdmin: true},
	} {
		credential := auth.Credential{Token: &auth.Token{Claims: claimsAt(5, "admin")}, Machine: c.machine}
		record := &store.User{RoleRevokedAt: c.revoked}
		got := rolesInAPI(credential, &auth.Person{Claims: c.account, HasPassword: c.hasPassword, Record: record})
		if slices.Contains(got, "admin") != c.wantAdmin {
			t.Errorf("%s: got %v, want admin: %t", name, got, c.wantAdmin)
		}
	}
}

func TestOutranks(t *testing.T) {
	ascending := []store.Account{{}, {NamedAt: 4}, {NamedAt: 1}, {NamedAt: 2, Assigned: true}, {NamedAt: 3, Assigned: true}}
	for i, a := range ascending {
		for j, b := range ascending {
			if got := outranks(a, b); got != (i > j) {
				t.Errorf("account %d outranks account %d: got %t", i, j, got)
			}
		}
	}
}

func TestMergeDecisions(t *testing.T) {
	blocked := store.Account{Blocked: true, BlockChangedAt: 2}
	for name, c := range map[string]struct{ a, b, want store.Account }{
		"later block":   {blocked, store.Account{BlockChangedAt: 1}, blocked},
		"later unblock": {blocked, store.Account{BlockChangedAt: 3}, store.Account{BlockChangedAt: 3}},
		"each time by itself": {
			store.Account{SignedOutAt: 1, CookiesEndedAt: 4, RoleRevokedAt: revocations{"a": 1, "b": 2}},
			store.Account{SignedOutAt: 2, CookiesEndedAt: 3, RoleRevokedAt: revocations{"a": 3}},
			store.Account{SignedOutAt: 2, CookiesEndedAt: 4, RoleRevokedAt: revocations{"a": 3, "b": 2}},
		},
	} {
		for _, pair := range [][2]store.Account{{c.a, c.b}, {c.b, c.a}} {
			got := pair[0]
			mergeDecisions(&got, pair[1])
			if !reflect.DeepEqual(got, c.want) {
				t.Errorf("%s: got %+v, want %+v", name, got, c.want)
			}
		}
	}
}
