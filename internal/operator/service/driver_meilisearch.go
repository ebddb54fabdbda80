package service

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

const meilisearchKey = "MEILI_MASTER_KEY"

var meilisearchDriver = driver{
	bindingType:  "meilisearch",
	protocol:     connection.Meilisearch,
	chart:        capability.Meilisearch,
	referencedBy: servicesv1.KindChatUI,
	passwordKey:  meilisearchKey,
	spec:         meilisearchValues,
	connect:      connectMeilisearch,
	pods:         instanceLabel,
	volumes:      instanceLabel,
	storage: func(spec tree) (size, class string) {
		return upstream.StringAt(spec, "persistence.size"), strings.TrimPrefix(upstream.StringAt(spec, "persistence.storageClass"), "-") // "-" is no class
	},
}

// meilisearchValues sets no image tag unless one was set before, because the release keeps its chart, whose default applies.
func meilisearchValues(in input, _ string) tree {
	defaults := tree{"persistence": in.withStorageClass("storageClass", tree{"size": in.Storage})}
	fixed := tree{"fullnameOverride": in.Name, "auth": tree{"existingMasterKeySecret": in.authSecret}, "service": tree{"port": int64(7700)}}
	tag := cmp.Or(upstream.StringAt(in.overrides, "image.tag"), upstream.StringAt(in.deployed, "image.tag"))
	if in.Version != "" && in.Version != upstream.TagVersion(tag) {
		tag = "v" + in.Version
	}
	if tag != "" {
		fixed["image"] = tree{"tag": tag}
	}
	// Meilisearch refuses to open the database of another version, unless it may upgrade it. The setting stays, because
	// removing it would restart the server.
	upgrade := "MEILI_UPGRADE_DB"
	if serviceplan.Older(upstream.TagVersion(tag), "1.51", 2) {
		upgrade = "MEILI_EXPERIMENTAL_DUMPLESS_UPGRADE"
	}
	if deployed := values.Lookup(in.deployed, "environment."+upgrade); deployed != nil {
		defaults["environment"] = tree{upgrade: deployed}
	}
	if in.Version != "" && in.running != "" && in.Version != in.running {
		defaults["environment"] = tree{upgrade: true}
	}
	return in.merge(in.restrictedValues(defaults), fixed)
}

func connectMeilisearch(ctx context.Context, r reader, d *datastore) (c connection.Connection, err error) {
	name := d.Name
	if d.adopted {
		if d.workload == nil || d.workload.Kind != scope.KindStatefulSet {
			return c, pending.Blocked("AdoptTargetNotFound", "%s has no Meilisearch StatefulSet", d)
		}
		name = d.workload.Name // the chart uses one name for the Service and the StatefulSet
	}
	set, err := r.GetStatefulSet(ctx, name)
	if err != nil {
		return c, err
	}
	d.version = upstream.TagVersion(set.Labels["app.kubernetes.io/version"])
	if d.adopted {
		return adoptedMeilisearch(ctx, r, d, name, set.Spec.Template.Spec.Containers)
	}
	c = connection.Connection{Host: name, Port: "7700"}
	c.Password, err = secretValue(ctx, r, serviceplan.AuthSecretName(d.ObjectReference), meilisearchKey)
	return c, err
}

// adoptedMeilisearch derives the connection from the release's Service and from the environment of its first container.
func adoptedMeilisearch(ctx context.Context, r reader, d *datastore, name string, containers []corev1.Container) (c connection.Connection, _ error) {
	var service corev1.Service
	if err := r.Get(ctx, name, &service); err != nil {
		return c, err
	}
	if len(service.Spec.Ports) == 0 || len(containers) == 0 {
		return c, pending.Blocked("AdoptTargetNotFound", "%s has no Service and StatefulSet named %s", d, name)
	}
	env, err := r.ContainerEnv(ctx, &containers[0])
	if err != nil {
		return c, err
	}
	command := strings.Join(slices.Concat(containers[0].Command, containers[0].Args), " ")
	configFile := env["MEILI_CONFIG_FILE_PATH"] != "" || strings.Contains(command, "--config-file-path")
	if strings.Contains(command, "--master-key") || (configFile && env[meilisearchKey] == "") {
		return c, pending.Blocked(reasonPasswordUnavailable, "the master key of %s is not in its environment; set spec.mode to external instead", d)
	}
	return connection.Connection{
		Host:     name,
		Port:     strconv.Itoa(int(service.Spec.Ports[0].Port)),
		Password: env[meilisearchKey],
		TLS:      env["MEILI_SSL_CERT_PATH"] != "" || strings.Contains(command, "--ssl-cert-path"),
	}, nil
}
