package service

import (
	"cmp"
	"context"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

var clickHouseDriver = driver{
	bindingType: "clickhouse",
	schemes:     append([]scheme{{"clickhouse", "9000"}, {"clickhouses", "9440"}, {"tcp", "9000"}}, httpSchemes...),
	credentials: generatePassword,
	spec:        clickHouseSpec,
	connect:     connectClickHouse,
}

func clickHouseSpec(in input, kind string) tree {
	spec := tree{"replicas": in.replicas(1), "dataVolumeClaimSpec": in.pvcSpec()}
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

func connectClickHouse(ctx context.Context, r reader, d *datastore) (c connection, err error) {
	const password = "spec.settings.defaultUserPassword"
	if cmp.Or(d.stringField(password+".passwordType"), "password") != "password" || d.field(password+".configMap") != nil {
		return c, blocked("PasswordUnavailable", "the password of %s is hashed or not in a Secret; set spec.mode to external instead", d)
	}
	c = connection{host: d.Name + "-clickhouse-headless", username: "default", database: "default", notReady: d.checkReady()}
	if c.password, err = d.secretValue(ctx, r, password+".secret"); err != nil || d.adopted {
		return c, err
	}
	keeper := &datastore{ObjectReference: services.ObjectReference{Kind: serviceplan.KindKeeper, Name: d.Name}}
	if keeper.object, err = r.getObject(ctx, keeper.ObjectReference); keeper.object == nil {
		return c, cmp.Or(err, notReady(keeper.ObjectReference, "not found"))
	}
	c.notReady = cmp.Or(keeper.checkReady(), c.notReady)
	return c, nil
}
