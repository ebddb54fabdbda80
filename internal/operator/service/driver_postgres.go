package service

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/operator/service/archive"
	"zaentrum.io/zae/internal/operator/service/restore"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/values"
)

var postgresDriver = driver{
	bindingType:  "postgresql",
	protocol:     connection.Postgres,
	referencedBy: servicesv1.KindGateway,
	prepare:      preparePostgres,
	spec:         postgresSpec,
	connect:      connectPostgres,
	pods:         func(name string) labels.Set { return labels.Set{upstream.LabelCluster: name} },
	volumes:      postgresVolumes,
	storage:      postgresStorage,

	limitsResources: true,
}

func postgresVolumes(name string) labels.Set {
	return labels.Set{upstream.LabelCluster: name, "cnpg.io/pvcRole": "PG_DATA"}
}

// smartShutdownSeconds is how long a stopping server refuses new connections while it waits for open ones. A pool never
// closes them, so CloudNativePG's 180 seconds would always pass. Changing it restarts no pod.
const smartShutdownSeconds int64 = 10

// postgresSpec sets no image unless the service has, or had, a version. CloudNativePG writes its default to the Cluster
// on creation, so a new operator version does not change it.
func postgresSpec(in input, _ string) tree {
	defaults := tree{"instances": in.replicas(1), "storage": in.withStorageClass("storageClass", tree{"size": in.Storage})}
	if resources := in.resources("resources", "postgresql.parameters.shared_buffers"); len(resources) > 0 {
		defaults["resources"] = resources
	}
	if !setByOthers(in.live, "smartShutdownTimeout") {
		defaults["smartShutdownTimeout"] = smartShutdownSeconds
	}
	spec := in.merge(values.Overlay(defaults, values.CloneTree(in.postgres.defaults)), nil)
	if in.hasResourceDefaults() && spec["instances"] == int64(1) && spec["enablePDB"] == nil {
		spec["enablePDB"] = false // without a replica to promote, the budget would block every drain
	}
	if in.postgres.superuserAccess {
		spec["enableSuperuserAccess"] = true
	}
	if in.postgres.image != "" {
		spec["imageName"] = in.postgres.image
	}
	if size := in.postgres.unreachableSize; size != "" {
		spec = values.Overlay(spec, tree{"storage": tree{"size": size, "resizeInUseVolumes": false}})
	}
	if in.postgres.archive != "" {
		archive.AddArchive(spec, in.postgres.archive)
	}
	if in.postgres.restore != nil {
		restore.AddBootstrap(spec, in.Name, in.postgres.restore)
	}
	return spec
}

func postgresStorage(spec tree) (size, class string) {
	if values.Lookup(spec, "storage.resizeInUseVolumes") == false {
		return "", ""
	}
	return upstream.StringAt(spec, "storage.size"), upstream.StringAt(spec, "storage.storageClass")
}

// postgresApp returns the Secret with the credentials of a Cluster's application user, and that user's database.
func postgresApp(d *datastore) (secret, database string) {
	secret = d.Name + "-app"
	database = "app"
	for _, method := range []string{"initdb", "recovery", "pg_basebackup"} {
		secret = cmp.Or(d.stringField("spec.bootstrap."+method+".secret.name"), secret)
		database = cmp.Or(d.stringField("spec.bootstrap."+method+".database"), database)
	}
	return secret, database
}

// connectPostgres ignores the uri key of CloudNativePG's Secret: a user-supplied Secret lacks it, and it is outdated
// after the user changes the password key.
func connectPostgres(ctx context.Context, r reader, d *datastore) (connection.Connection, error) {
	d.waitFor(d.checkReady())
	d.version = upstream.ImageVersion(cmp.Or(d.stringField("status.image"), d.stringField("spec.imageName")))
	secret, database := postgresApp(d)
	data, err := r.RequireSecret(ctx, secret, "username", "password")
	if err != nil {
		return connection.Connection{}, err
	}
	c := connection.Connection{Host: d.Name + "-rw", Username: string(data["username"]), Password: string(data["password"]), Database: database}
	if d.notReady == nil && !d.adopted && d.field("status.instanceNames") != nil {
		pods, err := r.ListPods(ctx, labels.Set{upstream.LabelCluster: d.Name, "cnpg.io/podRole": "instance"})
		if err != nil {
			return c, err
		}
		d.waitFor(checkInstances(d, pods))
	}
	if d.notReady != nil && !d.deleting && d.object.GetAnnotations()["cnpg.io/hibernation"] == "on" {
		d.notReady = notReady(d.ObjectReference, "it is shut down by its annotation cnpg.io/hibernation=on")
	}
	return c, nil
}

// checkInstances compares a Cluster's pods with its spec. Its Ready condition has no generation, so it stays true
// until CloudNativePG has acted on a change, and for good if that fails.
func checkInstances(d *datastore, pods []corev1.Pod) error {
	desired, _ := d.field("spec.instances").(int64)
	reported, _ := d.field("status.readyInstances").(int64)
	var current int64
	for _, pod := range pods {
		if instanceCurrent(d, &pod) {
			current++
		}
	}
	switch ready := min(current, reported); {
	case ready < desired:
		return notReady(d.ObjectReference, fmt.Sprintf("%d of %d instances are ready and up to date", ready, desired))
	case int64(len(pods)) > desired:
		return notReady(d.ObjectReference, fmt.Sprintf("scaling down from %d to %d instances", len(pods), desired))
	}
	return nil
}

func instanceCurrent(d *datastore, pod *corev1.Pod) bool {
	outdated := hasOtherVersion(pod, "postgres", d.stringField("spec.imageName")) || sidecarOutdated(d, pod)
	return object.IsPodReady(pod) && !outdated && pod.DeletionTimestamp == nil
}

// hasOtherVersion compares only versions, because admission webhooks may rewrite the registry or replace the tag by a digest.
func hasOtherVersion(pod *corev1.Pod, container, image string) bool {
	version := upstream.ImageVersion(image)
	return slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		running := upstream.ImageVersion(c.Image)
		return c.Name == container && running != "" && version != "" && running != version
	})
}

// sidecarOutdated reports whether a pod must be replaced to add, remove or reconfigure the backup plugin's sidecar.
func sidecarOutdated(d *datastore, pod *corev1.Pod) bool {
	if d.stringField("spec.bootstrap.recovery.source") == restore.Source {
		return false
	}
	hasSidecar := slices.ContainsFunc(pod.Spec.InitContainers, func(c corev1.Container) bool { return c.Name == archive.Sidecar })
	if !hasSidecar {
		return archive.Of(d.object) != ""
	}
	plugins, _ := d.field("spec.plugins").([]any)
	unused := len(plugins) == 0 && d.field("spec.replica") == nil
	return unused || restore.TrustsSource(pod, d.Name)
}
