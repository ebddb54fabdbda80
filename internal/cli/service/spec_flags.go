package service

import (
	"strconv"
	"strings"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/util/validation"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// specFlags maps flags to fields of the spec. The CRD decides which ones apply to a kind.
var specFlags = []struct {
	name, path, usage string
	mode              servicesv1.Mode // the mode that the flag implies
}{
	{name: "mode", path: "mode", usage: "datastore `MODE`: managed, adopt or external"},
	{name: "adopt", path: "adopt.name", mode: servicesv1.ModeAdopt, usage: "use the existing datastore `NAME` without modifying it"},
	{name: "external", path: "external.secretName", mode: servicesv1.ModeExternal, usage: "connect using the uri key of this existing `SECRET`"},
	{name: "instances", path: "managed.instances", usage: "`NUMBER` of replicas"},
	{name: "storage", path: "managed.storage", usage: "volume `SIZE` per replica, such as 10Gi"},
	{name: "storage-class", path: "managed.storageClass", usage: "storage `CLASS` of the volumes"},
	{name: "deletion-policy", path: "deletionPolicy", usage: "`POLICY` for managed data that is no longer needed: Delete or Retain"},
	{name: "type", path: "type", usage: "`TYPE` of a redis service: standalone or replication"},
	{name: "postgres", path: "postgresRef.name", usage: "`NAME` of the postgres service that a gateway uses"},
	{name: "gateway", path: "gatewayRef.name", usage: "`NAME` of the gateway service that a chatui uses"},
	{name: "meilisearch", path: "meilisearchRef.name", usage: "`NAME` of the meilisearch service that a chatui uses"},
}

// boolFlags maps the boolean flags to fields of the spec.
var boolFlags = map[string]string{"deletion-protection": "deletionProtection", "skip-verify": "skipVerify"}

func registerSpecFlags(flags *pflag.FlagSet) {
	for _, f := range specFlags {
		flags.String(f.name, "", f.usage)
	}
	flags.Bool("deletion-protection", false, "refuse any deletion or migration that deletes data; turn it off with =false")
}

// specFromFlags returns a merge patch built from the flags that were passed.
func specFromFlags(flags *pflag.FlagSet) (map[string]any, error) {
	spec := map[string]any{}
	for name, field := range boolFlags {
		if flags.Changed(name) {
			spec[field], _ = flags.GetBool(name) // it is registered as a bool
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
				WithHint("to create one: kubectl create secret generic NAME --from-file=uri=FILE")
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
	return spec, nil
}
