package service

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

const (
	barmanPlugin  = "barman-cloud.cloudnative-pg.io"
	barmanSidecar = "plugin-barman-cloud"
	// restoreSource names the archive in the Cluster's externalClusters.
	restoreSource = "zae-restore"
	compactTime   = "20060102150405"
)

// chooseArchive returns the archive that a Cluster writes to, as CLUSTER-TIME-HASH. Two databases must never share one,
// and WAL is only useful after a base backup with the same location and major version. So the name is new for each
// Cluster and after any of these changes.
func (p *pass) chooseArchive(ctx context.Context, cluster string, live *unstructured.Unstructured, image string) (string, error) {
	b := p.svc.Spec.Backup
	suffix := p.archiveSuffix(image)
	if current := archiveOf(live); strings.HasSuffix(current, suffix) {
		return current, nil
	}
	if _, err := serviceplan.NextBackup(b, p.svc.CreationTimestamp); err != nil {
		return "", rejected(err)
	}
	// Without credentials, WAL would pile up on the volume.
	_, err := p.objectStoreSpec(ctx, b.ObjectStorage)
	return cluster + "-" + p.Now().UTC().Format(compactTime) + suffix, err
}

func (p *pass) archiveSuffix(image string) string {
	b := p.svc.Spec.Backup
	major, _, _ := strings.Cut(imageVersion(image), ".")
	return fmt.Sprintf("-%.3x", sha256.Sum256(fmt.Appendln(nil, p.svc.UID, strings.TrimSuffix(b.Destination, "/"), b.Endpoint, major)))
}

// archiveMatchesSpec reports whether the Cluster's archive is in the location that the service's spec names.
func (p *pass) archiveMatchesSpec(cluster *unstructured.Unstructured) bool {
	return strings.HasSuffix(archiveOf(cluster), p.archiveSuffix(stringAt(cluster.Object, "spec.imageName")))
}

// archiveOf returns the archive that a Cluster writes to, or "" if there is none or the Cluster is nil.
func archiveOf(cluster *unstructured.Unstructured) string {
	if cluster == nil {
		return ""
	}
	plugins, _, _ := unstructured.NestedSlice(cluster.Object, "spec", "plugins")
	for _, plugin := range plugins {
		plugin, _ := plugin.(tree)
		name := stringAt(plugin, "parameters.serverName")
		if plugin["name"] == barmanPlugin && name == stringAt(plugin, "parameters.barmanObjectName") {
			return name
		}
	}
	return ""
}

// addArchive makes a Cluster write to an archive, through the ObjectStore of the same name.
func addArchive(spec tree, archive string) {
	plugins, _ := spec["plugins"].([]any)
	spec["plugins"] = append(plugins, tree{
		"name": barmanPlugin, "isWALArchiver": true, "parameters": tree{"barmanObjectName": archive, "serverName": archive},
	})
}

func restoreStoreName(cluster string) string { return cluster + "-restore" }

// addRestore makes a Cluster bootstrap from an archive. It keeps the database, owner and Secret that overrides select.
func addRestore(spec tree, cluster string, restore *services.RestoreStatus) {
	recovery := tree{"source": restoreSource, "database": "app", "owner": "app"}
	for _, field := range []string{"database", "owner", "secret"} {
		if v := valueAt(spec, "bootstrap.initdb."+field); v != nil {
			recovery[field] = v
		}
	}
	if restore.Time != "" {
		recovery["recoveryTarget"] = tree{"targetTime": restore.Time}
	}
	spec["bootstrap"] = tree{"recovery": recovery}
	sources, _ := spec["externalClusters"].([]any)
	spec["externalClusters"] = append(sources, tree{"name": restoreSource, "plugin": tree{
		"name": barmanPlugin, "parameters": tree{"barmanObjectName": restoreStoreName(cluster), "serverName": restore.Archive},
	}})
}

// upstreamCondition returns a condition of an upstream resource, or nil.
func upstreamCondition(u *unstructured.Unstructured, name string) tree {
	conditions, _, _ := unstructured.NestedSlice(u.Object, "status", "conditions")
	for _, c := range conditions {
		if c, _ := c.(tree); c["type"] == name {
			return c
		}
	}
	return nil
}

func archivingFails(cluster *unstructured.Unstructured) bool {
	return upstreamCondition(cluster, "ContinuousArchiving")["status"] == "False"
}
