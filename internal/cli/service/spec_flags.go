package service

import (
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/util/validation"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// specFlags maps flags to fields of the spec. The CRD decides which ones apply to a kind.
var specFlags = []struct {
	name, path, usage string
	mode              servicesv1.Mode // the mode that the flag implies
	createOnly        bool
}{
	{name: "mode", path: "mode", usage: "datastore `MODE`: managed, adopt or external"},
	{name: "adopt", path: "adopt.name", mode: servicesv1.ModeAdopt, usage: "use the existing datastore `NAME` without modifying it"},
	{name: "external", path: "external.secretName", mode: servicesv1.ModeExternal, usage: "connect using the uri key of this existing `SECRET`"},
	{name: "datastore-name", path: "managed.name", usage: "`NAME` of the managed datastore; changing it migrates to a new one"},
	{name: "version", path: "managed.version", usage: "`VERSION` of the datastore, such as 17.5"},
	{name: "instances", path: "managed.instances", usage: "`NUMBER` of replicas"},
	{name: "storage", path: "managed.storage", usage: "volume `SIZE` per replica, such as 10Gi (initially " + serviceplan.DefaultStorage + ")"},
	{name: "storage-class", path: "managed.storageClass", usage: "storage `CLASS` of the volumes"},
	{name: "locale", path: "managed.locale", usage: "`LOCALE` of a new postgres database, such as de-DE or C (default C.UTF-8)"},
	{name: "extensions", path: "managed.extensions", usage: "comma-separated `NAMES` of the extensions to create in a postgres database"},
	{name: "memory", path: "managed.memory", usage: "memory `LIMIT` per postgres or redis replica (initially 2Gi)"},
	{name: "cpu", path: "managed.cpu", usage: "`LIMIT` on CPU per postgres or redis replica, such as 500m (default none)"},
	{name: "accept-data-loss", path: "acceptDataLoss", usage: "continue without the data that the status or a refused change names, by its `ID`"},
	{name: "deletion-policy", path: "deletionPolicy", usage: "`POLICY` for managed data that is no longer needed: Delete or Retain"},
	{name: "type", path: "type", usage: "`TYPE` of a redis service: standalone or replication"},
	{name: "postgres", path: "postgresRef.name", usage: "`NAME` of the postgres service that a gateway uses"},
	{name: "gateway", path: "gatewayRef.name", usage: "`NAME` of the gateway service that a chatui uses"},
	{name: "meilisearch", path: "meilisearchRef.name", usage: "`NAME` of the meilisearch service that a chatui uses"},
	{name: "backup-destination", path: "backup.destination", usage: "back up a postgres service to this `URL`, such as s3://bucket/path"},
	{name: "backup-endpoint", path: "backup.endpoint", usage: "`URL` of the S3 server for backups (default Amazon S3)"},
	{name: "backup-secret", path: "backup.secretName", usage: "existing `SECRET` with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"},
	{name: "backup-schedule", path: "backup.schedule", usage: "`CRON` schedule for backups, in UTC (initially \"0 3 * * *\")"},
	{name: "backup-retention", path: "backup.retention", usage: "`PERIOD` that stays restorable, such as 7d, 4w or 6m (initially 30d)"},
	{name: "restore", path: "restore.archive", createOnly: true, usage: "restore the backups of `SOURCE`: postgres/NAME, or an archive"},
	{name: "restore-time", path: "restore.time", createOnly: true, usage: "point in `TIME` to restore, with its time zone (default the latest)"},
	{name: "restore-database", path: "restore.database", createOnly: true, usage: "`NAME` of the database to publish, if the archive does not record it"},
	{name: "restore-owner", path: "restore.owner", createOnly: true, usage: "`ROLE` that owns that database (default its name)"},
	{name: "restore-destination", path: "restore.destination", createOnly: true, usage: "`URL` that holds the archive, if it is from another cluster"},
	{name: "restore-endpoint", path: "restore.endpoint", createOnly: true, usage: "`URL` of the S3 server that holds the archive"},
	{name: "restore-secret", path: "restore.secretName", createOnly: true, usage: "existing `SECRET` with the credentials for the archive"},
}

// boolFlags maps the boolean flags to fields of the spec.
var boolFlags = map[string]string{
	"deletion-protection": "deletionProtection",
	"skip-verify":         "skipVerify",
	"copy-data":           "copyData",
	"consumers-only":      "managed.consumersOnly",
}

func registerSpecFlags(flags *pflag.FlagSet, create bool) {
	for _, f := range specFlags {
		if create || !f.createOnly {
			flags.String(f.name, "", f.usage)
		}
	}
	flags.Bool("consumers-only", false, "let only its consumers connect to a postgres or redis; turn it off with =false")
	flags.Bool("no-backup", false, "turn off backups, and keep the existing ones")
	flags.Bool("deletion-protection", false, "refuse any deletion or migration that deletes data; turn it off with =false")
}

// specFromFlags returns a merge patch built from the flags that were passed.
func specFromFlags(flags *pflag.FlagSet) (map[string]any, error) {
	spec := map[string]any{}
	for name, field := range boolFlags {
		if flags.Changed(name) {
			on, _ := flags.GetBool(name) // it is registered as a bool
			values.Set(spec, strings.Split(field, "."), on)
		}
	}

	for _, f := range specFlags {
		if !flags.Changed(f.name) {
			continue
		}

		text, path := flags.Lookup(f.name).Value.String(), f.path
		var value any = text
		switch {
		case f.name == "meilisearch" && text == "":
			path, value = "meilisearchRef", nil
		case text == "" && (f.name == "backup-endpoint" || f.name == "extensions" || f.name == "cpu"):
			value = nil
		case f.name == "extensions":
			value = strings.Fields(strings.ReplaceAll(text, ",", " "))
		case text == "": // probably an unset shell variable, which must not reset a policy to Delete
			return nil, fault.New(fault.Usage, "--%s must not be empty", f.name)
		case f.name == "instances":
			n, err := strconv.Atoi(text)
			if err != nil {
				return nil, fault.New(fault.Usage, "--instances must be a number")
			}
			value = n
		case f.name == "external" && len(validation.IsDNS1123Subdomain(text)) > 0:
			return nil, fault.New(fault.Usage, "--external takes the name of a Secret; nothing was sent").
				WithHint("to create one in zae's namespace: kubectl create secret generic NAME -n NAMESPACE --from-file=uri=FILE")
		case strings.HasSuffix(f.name, "-secret") && len(validation.IsDNS1123Subdomain(text)) > 0:
			return nil, fault.New(fault.Usage, "--%s takes the name of a Secret; nothing was sent", f.name)
		case isURLFlag(f.name) && strings.ContainsAny(text, "@?"):
			return nil, fault.New(fault.Usage, "--%s must not contain credentials or a query; nothing was sent", f.name)
		case f.name == "restore-time":
			if value = canonicalTime(text); value == "" {
				return nil, fault.New(fault.Usage, "--restore-time must be a time with its zone, such as 2026-01-31T14:05:00Z")
			}
		case f.name == "backup-schedule":
			value = canonicalSchedule(text)
		case f.name == "backup-retention":
			value = retentionUnit().ReplaceAllString(strings.TrimSpace(text), "$1$2$3$4")
		case strings.HasSuffix(f.path, "Ref.name"): // also accept KIND/NAME, as zae service list prints it
			value = strings.TrimPrefix(text, f.name+"/")
		case f.mode != "":
			if mode, set := spec["mode"]; set && mode != string(f.mode) {
				return nil, fault.New(fault.Usage, "--%s cannot be combined with mode %s", f.name, mode)
			}
			spec["mode"] = string(f.mode)
		}

		values.Set(spec, strings.Split(path, "."), value)
	}

	if off, _ := flags.GetBool("no-backup"); off {
		if spec["backup"] != nil {
			return nil, fault.New(fault.Usage, "--no-backup cannot be combined with other backup flags")
		}
		spec["backup"] = nil
	}
	return spec, nil
}

// withFlagHint names the flags of the spec fields that a validation error mentions, unless it has a hint.
func withFlagHint(err error) error {
	f := fault.From(err)
	var flags []string
	for _, flag := range specFlags {
		if slices.Contains(f.Fields, "spec."+flag.path) {
			flags = append(flags, "spec."+flag.path+" with --"+flag.name)
		}
	}
	if f.Hint != "" || len(flags) == 0 {
		return err
	}
	return f.WithHint("set %s", strings.Join(flags, " and "))
}

func isURLFlag(name string) bool {
	return strings.HasSuffix(name, "-destination") || strings.HasSuffix(name, "-endpoint")
}
