package dex

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/bcrypt"

	"zaentrum.io/zae/internal/apitype"
)

func TestSubject_MatchesDex(t *testing.T) {
	// The user of Dex's example configuration.
	const want = "CiQwOGE4Njg0Yi1kYjg4LTRiNzMtOTBhOS0zY2QxNjYxZjU0NjYSBWxvY2Fs"
	if got := (Account{UserID: "08a8684b-db88-4b73-90a9-3cd1661f5466"}).Subject(); got != want || !IsLocal(got) {
		t.Errorf("got %s, want %s", got, want)
	}
	if IsLocal("Cg0wLTM4NS0yODA4OS0wEgRtb2Nr") {
		t.Error("a user of the connector mock counts as local")
	}
	if name := objectName(strings.Repeat("a", maxEmail)); len(name) > 253 {
		t.Errorf("the longest object name has %d bytes", len(name))
	}
	if err := bcrypt.CompareHashAndPassword([]byte(unusableHash), nil); !errors.Is(err, bcrypt.ErrMismatchedHashAndPassword) {
		t.Errorf("the hash of removed users: %v", err)
	}
}

func TestChanged(t *testing.T) {
	all := []Account{
		{Email: "dev@a.org", Name: "dev", Groups: []string{"x", "zae:stamp:5"}, Stamp: 5, Changed: 7},
		{Email: "old@a.org", Name: "former", Removed: true, Stamp: 3, Changed: 3},
	}
	type change = apitype.AccountChange
	for want, c := range map[string]change{
		"jo.o-n-x [a b zae:stamp:1]": {Action: "add", User: "Jo.O'N+x@A.org", Roles: []string{"b", "a", "b"}},
		"former [zae:stamp:4] false": {Action: "add", User: "old@a.org", Returning: true},
		"dev [zae:stamp:5] false":    {Action: "set-roles", User: "DEV"},
		"dev [x zae:stamp:8] false":  {Action: "reset-password", User: "dev@a.org"},
		"dev [zae:stamp:8] true":     {Action: "remove", User: "dev"},
		"expected an email":          {Action: "add", User: "Jo <jo@a.org>"},
		"a name must":                {Action: "add", User: "jo@a.org", Name: "dev@a.org"},
		"already exists":             {Action: "add", User: "DEV@a.org", Returning: true},
		"is or was used by old":      {Action: "add", User: "Former@b.org"},
		"still have their accounts":  {Action: "add", User: "old@a.org", Name: "new"},
		"keeps the name former":      {Action: "add", User: "old@a.org", Name: "dev", Returning: true},
		"no removed user":            {Action: "add", User: "jo@a.org", Returning: true},
		"old@a.org was removed":      {Action: "reset-password", User: "former"},
		"no such user":               {Action: "remove", User: "jo"},
		"no prefix":                  {Action: "set-roles", User: "dev", Roles: []string{"zae:stamp:9"}},
		"a role must":                {Action: "set-roles", User: "dev", Roles: []string{"a\nb"}},
		"does not use":               {Action: "remove", User: "dev", Roles: []string{"a"}},
		"must be a bcrypt hash":      {Action: "reset-password", User: "dev", PasswordHash: "password"},
		"action must be":             {User: "dev"},
	} {
		if SetsPassword(c.Action) && c.PasswordHash == "" {
			c.PasswordHash = unusableHash
		}
		account, err := changed(all, c, time.UnixMilli(1)) // a clock that is behind
		got := fmt.Sprintln(account.Name, account.Groups, account.Removed)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) {
			t.Errorf("%+v: got %q, want %q", c, got, want)
		}
	}
}

func TestRestored_RemovesAFirstAdminWhoHasLeft(t *testing.T) {
	installed := Account{Email: "admin", Groups: []string{"admin"}, Hash: []byte("new"), Stamp: 9}
	saved := []Account{{Email: "admin", Hash: []byte(unusableHash), Removed: true, Stamp: 3, Changed: 3}}
	writes := restored([]Account{installed}, saved)
	if len(writes) != 1 || !writes[0].Removed || len(writes[0].Roles()) > 0 || string(writes[0].Hash) != unusableHash {
		t.Fatalf("got %+v, want the account removed, without its role and password", writes)
	}
	if again := restored(writes, saved); len(again) > 0 {
		t.Errorf("a second restore writes %+v", again)
	}
}

func TestRestored(t *testing.T) {
	live := []Account{{Email: "admin", Groups: []string{"admin"}, Stamp: 9}, {Email: "removed", Removed: true, Changed: 1}}
	saved := []Account{
		live[0], {Email: "admin", Groups: []string{"family", "zae:stamp:2"}, Stamp: 2, Changed: 3},
		{Email: "removed", Changed: 8},
		{Email: "lost", Changed: 4}, {Email: "lost", Removed: true, Changed: 5},
	}
	writes, got := restored(live, saved), ""
	for _, account := range writes {
		got += fmt.Sprintln(account.Email, account.Groups, account.Removed)
	}
	if want := "admin [admin family zae:stamp:9] false\nlost [] true\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if again := restored(append(writes, live[1]), saved); len(again) > 0 {
		t.Errorf("a second restore writes %+v", again)
	}
}
