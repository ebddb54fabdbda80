package service

import (
	"cmp"
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// A new ClickHouse keeps five log files of 10 MB, and seven days in its system log tables.

// clickHouseVersion is the long-term release that new services run. The operator's default is latest, with which any
// restart, such as one caused by an operator upgrade, could change the engine.
const clickHouseVersion = "26.8"

// previousClickHouseVersion is the newest long-term release that operators before 0.0.9 support.
const previousClickHouseVersion = "26.3"

// clickHouseUser is the user of the official images.
const clickHouseUser = 101

const clickHouseImagePath = "containerTemplate.image"

var clickHouseDriver = driver{
	bindingType: "clickhouse",
	protocol:    connection.ClickHouse,
	passwordKey: passwordKey,
	spec:        clickHouseSpec,
	connect:     connectClickHouse,
	pods:        clickHouseLabels,
	volumes:     clickHouseLabels,
	storage:     pvcRequest("dataVolumeClaimSpec"),
	prepare:     keepKeeperIdentity,

	restrictsPods:    true,
	publishWhenReady: true, // until then, the operator may drop the database default to replace it
}

func clickHouseLabels(name string) labels.Set { return appLabel(name + "-clickhouse") }

func keeperLabels(name string) labels.Set { return appLabel(name + "-keeper") }

func clickHouseSpec(in input, kind string) tree {
	spec := tree{"replicas": in.replicas(1), "dataVolumeClaimSpec": in.pvcSpec()}
	if !in.legacy {
		spec["settings"] = clickHouseLogLimits(kind)
	}

	if in.hasNewDefaults() {
		pod, container := in.restricted(clickHouseUser)
		// Operator 0.0.2 replaces an empty list by capabilities that even the baseline level forbids.
		values.Set(container, []string{"capabilities", "add"}, []any{"NET_BIND_SERVICE"})
		spec["podTemplate"] = tree{"securityContext": pod}
		spec["containerTemplate"] = tree{"securityContext": container}
	}

	if kind == serviceplan.KindKeeper {
		if in.Instances > 1 {
			spec["replicas"] = int64(3) // the smallest quorum that tolerates a failure
		}
		in.overrides = nil
		return in.merge(spec, clickHouseImage(in))
	}

	if in.hasNewDefaults() && values.Lookup(in.overrides, "containerTemplate.resources") == nil {
		values.Set(spec, []string{"containerTemplate", "resources"}, clickHouseResources("512Mi", "2Gi")) // the operator's 512Mi is too little
	}
	if in.operator == "0.0.7" { // with transparent huge pages, its version probe exceeds the default limit
		probe := tree{"name": "version-probe", "resources": clickHouseResources("256Mi", "1Gi")}
		values.Set(spec, []string{"versionProbeTemplate", "spec", "template", "spec", "containers"}, []any{probe})
	}

	return in.merge(spec, values.Overlay(clickHouseImage(in), tree{
		"keeperClusterRef": tree{"name": in.Name},
		"settings":         tree{"defaultUserPassword": tree{"secret": in.passwordRef()}},
	}))
}

func clickHouseResources(memory, limit string) tree {
	return tree{"requests": tree{"cpu": "250m", "memory": memory}, "limits": tree{"cpu": "1", "memory": limit}}
}

// clickHouseLogLimits returns the settings that keep logs from filling the data volume. By default, the operator keeps
// 50 GB of trace logs, and the system log tables grow without limit.
func clickHouseLogLimits(kind string) tree {
	settings := tree{"logger": tree{"level": "information", "size": "10M", "count": int64(5)}}
	if kind == serviceplan.KindClickHouse {
		const ttl = "event_date + INTERVAL 7 DAY DELETE"
		settings["extraConfig"] = tree{
			"query_log": tree{"ttl": ttl},
			"part_log":  tree{"ttl": ttl},
			"text_log":  tree{"ttl": ttl, "level": "warning"},
			// The operator enables these two, which grow by the second.
			"metric_log":              tree{"@remove": "1"},
			"asynchronous_metric_log": tree{"@remove": "1"},
		}
	}
	return settings
}

// clickHouseImage returns the part of a spec that selects the version. An existing resource keeps the tag that it has.
func clickHouseImage(in input) tree {
	const tagPath = clickHouseImagePath + ".tag"
	overridden := upstream.StringAt(in.overrides, tagPath) != "" || upstream.StringAt(in.overrides, clickHouseImagePath+".hash") != ""
	tag := cmp.Or(upstream.StringAt(in.overrides, tagPath), upstream.StringAt(in.deployed, tagPath))
	switch {
	case in.Version != "" && in.Version != upstream.TagVersion(tag):
		tag = in.Version
	case overridden, in.legacy:
		return nil
	case in.live == nil:
		tag = initialClickHouseVersion(in)
	case tag == "":
		return nil
	}
	return tree{"containerTemplate": tree{"image": tree{"tag": tag}}}
}

// initialClickHouseVersion returns the version for a resource that does not exist. A recreated one finds its volumes
// again, so it gets the version that the service last ran.
func initialClickHouseVersion(in input) string {
	if in.running != "" && in.running != serviceplan.VersionLatest {
		return in.running
	}
	if serviceplan.Older(in.operator, "0.0.9", 3) {
		return previousClickHouseVersion
	}
	return clickHouseVersion
}

func connectClickHouse(ctx context.Context, r reader, d *datastore) (c connection.Connection, err error) {
	const password = "spec.settings.defaultUserPassword"
	if cmp.Or(d.stringField(password+".passwordType"), "password") != "password" || d.field(password+".configMap") != nil || redefinesDefaultUser(d) {
		return c, pending.Blocked(reasonPasswordUnavailable, "the password of %s is hashed or not in a Secret; set spec.mode to external instead", d)
	}

	c = connection.Connection{
		Host:     d.Name + "-clickhouse-headless",
		Username: "default",
		Database: "default",
		TLS:      d.field("spec.settings.tls.enabled") == true && d.field("spec.settings.tls.required") == true,
	}

	tag := upstream.StringAt(d.spec, clickHouseImagePath+".tag")
	d.version = upstream.TagVersion(tag)
	if unpinned := tag == "" && upstream.StringAt(d.spec, clickHouseImagePath+".hash") == ""; unpinned || tag == serviceplan.VersionLatest {
		d.version = serviceplan.VersionLatest
	}
	defer func() { d.waitFor(checkClickHouse(d)) }() // after Keeper, on which it depends

	c.Password, err = d.secretValue(ctx, r, password+".secret")
	if err != nil {
		return c, err
	}
	if d.adopted {
		return c, nil
	}

	keeper := &datastore{Kind: serviceplan.KindKeeper, Name: d.Name}
	keeper.object, err = r.GetObject(ctx, keeper.ObjectReference)
	if err != nil {
		return c, err
	}
	if keeper.object == nil {
		return c, notReady(keeper.ObjectReference, "not found")
	}

	d.waitFor(checkClickHouse(keeper))
	return c, nil
}

func redefinesDefaultUser(d *datastore) bool {
	user, _ := d.field("spec.settings.extraUsersConfig.users.default").(tree)
	for setting := range user {
		if strings.HasPrefix(setting, "password") {
			return d.adopted
		}
	}
	return false
}

// checkClickHouse checks a ClickHouseCluster or a KeeperCluster. Their Ready condition needs only one replica per shard,
// or a quorum, whichever spec it runs.
func checkClickHouse(d *datastore) error {
	if upstream.Condition(d.object, "VersionInSync")["reason"] == "VersionProbeFailed" && !d.adopted {
		return notReady(d.ObjectReference, "its version probe failed; see kubectl describe jobs -n "+d.object.GetNamespace()+" -l app="+d.Name+"-clickhouse")
	}
	if err := d.checkReady(); err != nil {
		return err
	}
	if d.adopted {
		return nil
	}
	for _, name := range []string{"SpecValid", "ClusterSizeAligned", "ConfigurationInSync", "Healthy"} {
		if status, outdated := d.condition(name); outdated || (status != "" && status != "True") {
			return notReady(d.ObjectReference, "waiting for its condition "+name)
		}
	}
	if status, outdated := d.condition("SchemaInSync"); d.Kind == serviceplan.KindClickHouse && (outdated || status != "True") {
		return notReady(d.ObjectReference, "waiting for its condition SchemaInSync")
	}
	return nil
}
