package service

import (
	"cmp"
	"context"
	"fmt"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/labels"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
)

// envRevision restarts a gateway when the connection of its database changes.
const envRevision = "ZAE_CONNECTION_REVISION"

// liteLLMTag is the long-term release that new gateways run. The operator's default is main-latest.
const liteLLMTag = "v1.108.18"

const labelGateway = "litellm.palena.ai/instance"

var gatewayDriver = driver{
	bindingType:  "litellm",
	protocol:     connection.LiteLLM,
	referencedBy: servicesv1.KindChatUI,
	spec:         gatewaySpec,
	connect:      connectGateway,
	pods:         func(name string) labels.Set { return labels.Set{labelGateway: name} },
}

func gatewaySpec(in input, _ string) tree {
	env, _ := in.overrides["extraEnvVars"].([]any)
	database := tree{"name": in.references[servicesv1.KindPostgres].Name, "key": servicesv1.KeyURI}
	defaults := tree{"replicas": in.replicas(1)}
	if in.overrides["saltKey"] == nil && !in.legacy {
		defaults["saltKey"] = tree{"secretRef": in.saltKey}
	}
	if in.live == nil {
		defaults["image"] = tree{"tag": liteLLMTag}
	} else if tag := upstream.StringAt(in.deployed, "image.tag"); tag != "" && !in.legacy {
		defaults["image"] = tree{"tag": tag}
	}
	return in.merge(defaults, tree{
		"masterKey":    tree{"autoGenerate": true},
		"database":     tree{"external": tree{"connectionSecretRef": database}},
		"extraEnvVars": append(env, tree{"name": envRevision, "value": in.revision}),
	})
}

func connectGateway(ctx context.Context, r reader, d *datastore) (c connection.Connection, err error) {
	port, _ := d.field("spec.service.port").(int64)
	c = connection.Connection{Host: d.Name, Port: strconv.FormatInt(cmp.Or(port, 4000), 10)}
	if _, outdated := d.condition("Ready"); outdated || d.field("status.ready") != true {
		d.waitFor(notReady(d.ObjectReference, ""))
	}
	desired, _ := d.field("spec.replicas").(int64)
	autoscaled := d.field("spec.autoscaling.enabled") == true
	if ready, reported := d.field("status.readyReplicas").(int64); reported && ready < desired && !autoscaled {
		d.waitFor(notReady(d.ObjectReference, fmt.Sprintf("%d of %d instances ready", ready, desired)))
	}
	// The operator's status counts the pods of earlier revisions too.
	var deployment appsv1.Deployment
	if err := r.Get(ctx, d.Name, &deployment); err != nil {
		return c, err
	}
	if !rolledOut(&deployment) {
		d.waitFor(notReady(d.ObjectReference, "waiting for the rollout of Deployment "+d.Name))
	}
	c.Password, err = d.secretValue(ctx, r, "spec.masterKey.secretRef")
	if err != nil {
		return c, err
	}
	if c.Password == "" {
		c.Password, err = secretValue(ctx, r, d.Name+"-master-key", "master-key")
	}
	return c, err
}
