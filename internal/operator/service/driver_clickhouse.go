package service

import (
	"cmp"
	"context"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/connection"
	"zaentrum.io/zae/internal/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// clickHouseVersion is the long-term release that new services run. The operator's default is latest, with which any
// restart, such as one caused by an operator upgrade, could change the engine.
const clickHouseVersion = "25.8"

var clickHouseDriver = driver{
	bindingType: "clickhouse",
	protocol:    connection.ClickHouse,
	credentials: generatePassword,
	spec:        clickHouseSpec,
	connect:     connectClickHouse,
}

func clickHouseSpec(in input, kind string) tree {
	spec := tree{"replicas": in.replicas(1), "dataVolumeClaimSpec": in.pvcSpec()}
	_, overridden := values.Get(in.overrides, []string{"containerTemplate", "image"})
	if tag := clickHouseTag(in); tag != "" && (!overridden || kind == serviceplan.KindKeeper) {
		spec["containerTemplate"] = tree{"image": tree{"tag": tag}}
	}
	if kind == serviceplan.KindKeeper {
		if in.Instances > 1 {
			spec["replicas"] = int64(3) // the smallest quorum that tolerates a failure
		}
		return spec
	}
	return in.merge(spec, tree{
		"keeperClusterRef": tree{"name": in.Name},
		"settings":         tree{"defaultUserPassword": tree{"secret": in.passwordRef()}},
	})
}

// clickHouseTag returns the image tag to set, or "". An existing resource keeps the one that it has.
func clickHouseTag(in input) string {
	switch {
	case in.legacy:
		return ""
	case in.live == nil:
		return clickHouseVersion
	}
	return (&datastore{object: in.live}).stringField("spec.containerTemplate.image.tag")
}

func connectClickHouse(ctx context.Context, r reader, d *datastore) (c connection.Connection, err error) {
	const password = "spec.settings.defaultUserPassword"
	if cmp.Or(d.stringField(password+".passwordType"), "password") != "password" || d.field(password+".configMap") != nil {
		return c, blocked("PasswordUnavailable", "the password of %s is hashed or not in a Secret; set spec.mode to external instead", d)
	}
	c = connection.Connection{Host: d.Name + "-clickhouse-headless", Username: "default", Database: "default"}
	defer func() { d.waitFor(d.checkReady()) }() // after Keeper, on which it depends
	if c.Password, err = d.secretValue(ctx, r, password+".secret"); err != nil || d.adopted {
		return c, err
	}
	keeper := &datastore{ObjectReference: services.ObjectReference{Kind: serviceplan.KindKeeper, Name: d.Name}}
	if keeper.object, err = r.getObject(ctx, keeper.ObjectReference); keeper.object == nil {
		return c, cmp.Or(err, notReady(keeper.ObjectReference, "not found"))
	}
	d.waitFor(keeper.checkReady())
	return c, nil
}
