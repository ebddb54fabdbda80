package dex

import (
	"cmp"
	"context"
	"encoding/base32"
	"hash/fnv"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/apitype"
)

// Dex stores each sign-in attempt in Kubernetes. Each API replica therefore allows a burst of about 100 sign-ins and then 10
// a minute, and half of that for one client address.

const apiVersion = "dex.coreos.com/v1"

// NewList returns an empty list of one of Dex's kinds.
func NewList(kind string) *unstructured.UnstructuredList {
	return &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": apiVersion, "kind": kind + "List"}}
}

// Decode reads a Password object. A malformed one counts as removed, so that it affects no other user.
func Decode(object *unstructured.Unstructured) (account Account) {
	if runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &account) != nil {
		account.Removed = true
	}
	return account
}

// objectName is Dex's idToName, which appends the hash of nothing to the address.
func objectName(email string) string {
	return strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(fnv.New64().Sum([]byte(email))))
}

// Storage is Dex's storage in one namespace.
type Storage struct {
	Client    client.Client
	Namespace string
	// Issuer is optional. A chosen password must not consist of its domain.
	Issuer string
	// Fault translates the errors of Client. It must keep them as the cause.
	Fault func(error) error
}

// Result is an account after an admin's change.
type Result struct {
	Account
	// WithdrawnRoles are those that a change of roles has not kept.
	WithdrawnRoles []string
}

// Public returns the result as the API shows it.
func (r Result) Public() apitype.Account {
	out := r.Account.Public()
	out.WithdrawnRoles = r.WithdrawnRoles
	return out
}

// Change applies an admin's change. Except for a change of roles, it also ends the user's sign-ins at Dex.
func (s Storage) Change(ctx context.Context, c apitype.AccountChange, now time.Time) (result Result, _ error) {
	err := s.update(ctx, func(stored content) (_ []Account, err error) {
		if result.Account, err = changed(stored.accounts, c, now); err != nil {
			return nil, err
		}
		writes := []Account{result.Account}
		if c.Action != apitype.AccountSetRoles {
			return writes, s.Revoke(ctx, result.Subject(), "") // first, because a refresh would obtain the new stamp
		}
		before, err := existing(stored.accounts, c)
		if err != nil {
			return nil, err
		}
		result.WithdrawnRoles = slices.DeleteFunc(before.Roles(), func(role string) bool { return slices.Contains(c.Roles, role) })
		return writes, nil
	})
	if err != nil {
		return result, err
	}
	if c.Action == apitype.AccountResetPassword {
		return result, s.Revoke(ctx, result.Subject(), "") // the old password was still valid during the first call
	}
	return result, nil
}

// AddFirstAdmin adds a user if there is none, and returns their password. Otherwise it returns "".
func (s Storage) AddFirstAdmin(ctx context.Context, email, role string, now time.Time) (password string, _ error) {
	password, hash := NewPassword()
	err := s.update(ctx, func(stored content) ([]Account, error) {
		if len(stored.accounts) > 0 {
			password = ""
			return nil, nil
		}
		add := apitype.AccountChange{Action: apitype.AccountAdd, User: email, Roles: []string{role}, PasswordHash: hash}
		admin, err := changed(nil, add, now)
		admin.Changed = 0
		return []Account{admin}, err
	})
	return password, err
}

// content is the Password objects of a namespace.
type content struct {
	accounts, placeholders []Account
	// versions has the resource version of each object by name.
	versions map[string]string
}

func (s Storage) read(ctx context.Context) (content, error) {
	list, stored := NewList("Password"), content{versions: map[string]string{}}
	if err := s.Client.List(ctx, list, client.InNamespace(s.Namespace)); err != nil {
		return stored, s.Fault(err)
	}
	for _, object := range list.Items {
		stored.versions[object.GetName()] = object.GetResourceVersion()
		if account := Decode(&object); account.IsPlaceholder() {
			stored.placeholders = append(stored.placeholders, account)
		} else {
			stored.accounts = append(stored.accounts, account)
		}
	}
	return stored, nil
}

// update writes the accounts that decide returns, and starts again after a concurrent write to one of them.
func (s Storage) update(ctx context.Context, decide func(content) ([]Account, error)) error {
	isConflict := func(err error) bool { return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) }
	return retry.OnError(retry.DefaultBackoff, isConflict, func() error {
		stored, err := s.read(ctx)
		if err != nil {
			return err
		}
		writes, err := decide(stored)
		if err != nil {
			return err
		}
		for _, account := range writes {
			if err := s.write(ctx, account, stored.versions[objectName(account.Email)]); err != nil {
				return s.Fault(err)
			}
		}
		return nil
	})
}

func (s Storage) write(ctx context.Context, account Account, version string) error {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&account)
	if err != nil {
		return err
	}
	fields["apiVersion"], fields["kind"] = apiVersion, "Password"
	fields["metadata"] = map[string]any{"namespace": s.Namespace, "name": objectName(account.Email), "resourceVersion": version}
	fields["username"] = account.Name // for the claim name
	if version == "" {
		return s.Client.Create(ctx, &unstructured.Unstructured{Object: fields})
	}
	return s.Client.Update(ctx, &unstructured.Unstructured{Object: fields})
}

// Revoke deletes everything that Dex would exchange for a user's tokens, in the order of a sign-in. It covers one client or, with
// "", all.
func (s Storage) Revoke(ctx context.Context, subject, clientID string) error {
	for _, kind := range []string{"AuthRequest", "AuthCode", "RefreshToken"} {
		list := NewList(kind)
		if err := s.Client.List(ctx, list, client.InNamespace(s.Namespace)); err != nil {
			return s.Fault(err)
		}
		for _, object := range list.Items {
			userID, _, _ := unstructured.NestedString(object.Object, "claims", "userID")
			connector, _, _ := unstructured.NestedString(object.Object, "connectorID")
			otherClient := clientID != "" && object.Object["clientID"] != clientID
			if otherClient || subjectOf(userID, cmp.Or(connector, "local")) != subject {
				continue
			}
			if err := s.Client.Delete(ctx, &object); client.IgnoreNotFound(err) != nil {
				return s.Fault(err)
			}
		}
	}
	return nil
}
