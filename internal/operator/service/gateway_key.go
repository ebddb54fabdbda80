package service

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// saltKey is the entry of a database's key Secret that its gateways share. A gateway that already encrypted with
// another key has its own entry, salt-key.NAME.
const saltKey = "salt-key"

// keepGatewayKey stores the key that encrypts a gateway's rows in a Secret that outlives the gateway, and returns a
// selector for it. A key that is in use is copied, never replaced.
func (p *pass) keepGatewayKey(ctx context.Context) (selector tree, _ error) {
	name := serviceplan.GatewayKey(p.Service).Name
	inUse, source, err := p.gatewayKeyInUse(ctx)
	if err != nil {
		return nil, err
	}
	if len(inUse) == 0 && p.Service.DeletionTimestamp != nil {
		return nil, nil
	}

	live, err := p.GetSecret(ctx, name)
	if err != nil {
		return nil, err
	}

	s := cmp.Or(live, &corev1.Secret{Namespace: p.Service.Namespace, Name: name}).DeepCopy()
	if s.Data == nil {
		s.Data = scope.SecretData{}
	}

	if len(inUse) == 0 && len(s.Data) == 0 {
		s.Data, err = p.keysOfRestoreSource(ctx, p.Service.Spec.PostgresRef.Name)
		if err != nil {
			return nil, err
		}
	}

	entry := saltKey
	own := saltKey + "." + p.Service.Name
	switch {
	case len(inUse) == 0:
		generate(s.Data, saltKey, 32)
	case len(s.Data[saltKey]) == 0: // also after a switch to another database, to which the rows may have been copied
		s.Data[saltKey] = inUse
	case !bytes.Equal(s.Data[saltKey], inUse) && !strings.HasSuffix(source, serviceplan.GatewayKeySuffix):
		s.Data[own] = inUse
	}

	if len(s.Data[own]) > 0 {
		entry = own
	}

	if live == nil {
		p.Marks.Stamp(s)
		err = p.Live.Create(ctx, s)
	} else if !maps.EqualFunc(live.Data, s.Data, bytes.Equal) {
		err = p.Live.Update(ctx, s)
	}
	return tree{"name": name, "key": entry}, err
}

// keysOfRestoreSource returns the gateway keys of the service that a database was restored from. If that service has none,
// its rows may come from an earlier restore, whose source is checked next.
func (p *pass) keysOfRestoreSource(ctx context.Context, database string) (scope.SecretData, error) {
	visited := map[string]bool{}
	for !visited[database] {
		visited[database] = true
		source, err := p.restoreSource(ctx, database)
		if err != nil {
			return nil, err
		}
		if source == "" {
			break
		}
		keys, err := p.GetSecret(ctx, source+serviceplan.GatewayKeySuffix)
		if err != nil {
			return nil, err
		}
		if keys != nil && len(keys.Data[saltKey]) > 0 {
			return keys.Data, nil
		}
		database = source
	}
	return scope.SecretData{}, nil
}

// restoreSource returns the name of the service from whose archive a database was restored, or "" if this namespace has
// no record of it.
func (p *pass) restoreSource(ctx context.Context, database string) (string, error) {
	u := newObject(servicesv1.KindPostgres)
	if err := p.Live.Get(ctx, client.ObjectKey{Namespace: p.Service.Namespace, Name: database}, u); err != nil {
		return "", client.IgnoreNotFound(err)
	}
	postgres, err := servicesv1.FromUnstructured(u)
	if err != nil {
		return "", err
	}
	restored := postgres.Status.Restore
	if restored == nil || restored.Archive == "" {
		return "", nil
	}
	source, err := archives(p.Scope).GetArchive(ctx, restored.Archive)
	return source.Spec.Service, err
}

// gatewayKeyInUse returns the key that the newest instance of the gateway encrypts with, if there is one, and the name
// of its Secret. Without a salt key, LiteLLM uses the master key, which the operator deletes with the instance.
func (p *pass) gatewayKeyInUse(ctx context.Context) (value []byte, secret string, _ error) {
	for _, o := range slices.Backward(serviceplan.Owned(p.Service)) {
		live, err := p.GetObject(ctx, o)
		if err != nil {
			return nil, "", err
		}
		if live == nil {
			continue
		}
		d := &datastore{object: live}
		field := "spec.masterKey"
		entry := "master-key"
		if d.field("spec.saltKey.secretRef") != nil || d.field("spec.saltKey.autoGenerate") == true {
			field = "spec.saltKey"
			entry = saltKey
		}
		secret = cmp.Or(d.stringField(field+".secretRef.name"), o.Name+"-"+entry)
		s, err := p.GetSecret(ctx, secret)
		if err != nil {
			return nil, "", err
		}
		if s == nil {
			return nil, "", nil
		}
		return s.Data[cmp.Or(d.stringField(field+".secretRef.key"), entry)], secret, nil
	}
	return nil, "", nil
}
