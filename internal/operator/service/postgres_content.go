package service

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/restore"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// prepareContent decides what a Cluster starts with: an archive, or an empty database with a locale. An existing Cluster
// keeps describing the database that it has, because its connection is derived from that.
func (p clusterPreparer) prepareContent(ctx context.Context, in *input) error {
	status := &p.Service.Status
	out := &in.postgres
	recovering := upstream.StringAt(in.deployed, "bootstrap.recovery.source") == restore.Source
	if serviceplan.Restoring(p.Service) && (!recovering || status.Restore == nil) {
		if err := restorer(p.Scope).Advance(ctx, in.live, nil); err != nil {
			return err
		}
	}
	if serviceplan.Restoring(p.Service) {
		out.restore = status.Restore
		if in.overrides["imageCatalogRef"] == nil && in.overrides["imageName"] == nil {
			in.Version = cmp.Or(in.Version, status.Restore.Version)
		}
	}
	database, err := p.desiredDatabase(ctx, *in, recovering)
	if err != nil {
		return err
	}
	out.defaults = tree{}
	otherBootstrap := values.Lookup(in.overrides, "bootstrap.recovery") != nil || values.Lookup(in.overrides, "bootstrap.pg_basebackup") != nil
	if initdb := upstream.InitDB(database); len(initdb) > 0 && !otherBootstrap {
		out.defaults["bootstrap"] = tree{"initdb": initdb}
	}
	for name, value := range upstream.RecoveryParameters(database.Parameters) {
		values.Set(out.defaults, []string{"postgresql", "parameters", name}, value)
	}
	return nil
}

// desiredDatabase returns the restored or existing database, or the locale of a new one.
func (p clusterPreparer) desiredDatabase(ctx context.Context, in input, recovering bool) (servicesv1.Database, error) {
	status := &p.Service.Status
	switch {
	case serviceplan.Restoring(p.Service), recovering && status.Restore != nil:
		return *cmp.Or(status.Restore.Database, &servicesv1.Database{}), nil
	case in.live != nil:
		return p.existingDatabase(in)
	case choosesLocale(in.overrides):
		return servicesv1.Database{}, nil
	case in.Locale == "" && serviceplan.Copies(p.Service, status.Applied.Target):
		locale, err := p.sourceLocale(ctx)
		return servicesv1.Database{Locale: locale}, err
	default:
		return servicesv1.Database{Locale: parseLocale(cmp.Or(in.Locale, upstream.DefaultLocale))}, nil
	}
}

// existingDatabase returns those parts of a Cluster's database that zae has to keep applying.
func (p clusterPreparer) existingDatabase(in input) (kept servicesv1.Database, _ error) {
	current := upstream.DatabaseOf(in.live)
	if in.Locale != "" && !choosesLocale(in.overrides) && parseLocale(in.Locale) != current.Locale {
		return kept, pending.Rejected(serviceplan.ErrLocaleChange)
	}
	if appliedInBootstrap(in.live, "encoding") {
		kept.Locale = current.Locale
	}
	if appliedInBootstrap(in.live, "database") {
		kept.Name = current.Name
		kept.Owner = current.Owner
	}
	if r := p.Service.Status.Restore; r != nil && r.Database != nil && r.Database.SystemID == cmp.Or(current.SystemID, r.Database.SystemID) {
		kept.Parameters = r.Database.Parameters
	}
	return kept, nil
}

// choosesLocale reports whether overrides set any part of the encoding or locale, with which a default could conflict.
func choosesLocale(overrides tree) bool {
	initdb, _ := values.Lookup(overrides, "bootstrap.initdb").(tree)
	return slices.ContainsFunc(slices.Collect(maps.Keys(initdb)), func(name string) bool {
		return name == "encoding" || name == "options" || strings.Contains(strings.ToLower(name), "locale")
	})
}

// parseLocale interprets managed.locale.
func parseLocale(name string) servicesv1.Locale {
	if name == "C" || name == "POSIX" || strings.ContainsAny(name, "_.") {
		return servicesv1.Locale{Encoding: "UTF8", Collate: name, CType: name}
	}
	return servicesv1.Locale{Encoding: "UTF8", Collate: upstream.DefaultLocale, CType: upstream.DefaultLocale, Provider: "icu", ProviderLocale: name}
}

// sourceLocale queries the locale of the database that is about to be copied. If the controller is not allowed to connect,
// it returns the default locale, and the copy's own check reports any difference.
func (p clusterPreparer) sourceLocale(ctx context.Context) (locale servicesv1.Locale, _ error) {
	published, err := p.RequireSecret(ctx, p.Service.Ref().ConnectionSecretName(), servicesv1.KeyURI)
	if err != nil {
		return locale, err
	}
	source, err := connection.Postgres.FromSecret(published)
	if err != nil {
		return locale, err
	}
	described, err := p.Dial.DescribePostgres(ctx, source)
	if e, ok := errors.AsType[*connection.Error](err); ok && e.Reason == connection.ReasonNotChecked {
		return parseLocale(upstream.DefaultLocale), nil
	}
	if err != nil {
		p.RetryVerification()
		return locale, pending.Blocked(servicesv1.ReasonVerificationFailed, "cannot read the locale of the database to copy: %v; fix the cause, or choose one with --locale", err)
	}
	return described.Locale, nil
}
