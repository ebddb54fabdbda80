package archive

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const (
	// Plugin is the name of the Barman Cloud plugin.
	Plugin = "barman-cloud.cloudnative-pg.io"
	// Sidecar is the name of the plugin's container.
	Sidecar     = "plugin-barman-cloud"
	compactTime = "20060102150405"
)

// ChooseArchive returns the archive that a Cluster writes to, as CLUSTER-TIME-HASH. Two databases must never share one,
// and WAL is only useful after a base backup with the same location and major version. So the name is new for each
// Cluster and after any of these changes.
func (p Manager) ChooseArchive(ctx context.Context, cluster string, live *unstructured.Unstructured, image string) (string, error) {
	b := p.Service.Spec.Backup
	suffix := p.archiveSuffix(image)
	if current := Of(live); strings.HasSuffix(current, suffix) {
		return current, nil
	}
	if _, err := serviceplan.NextBackup(b, p.Service.CreationTimestamp); err != nil {
		return "", pending.Rejected(err)
	}
	// Without credentials, WAL would pile up on the volume.
	if _, err := p.ObjectStoreSpec(ctx, b.ObjectStorage); err != nil {
		return "", err
	}
	return cluster + "-" + p.Now().UTC().Format(compactTime) + suffix, nil
}

func (p Manager) archiveSuffix(image string) string {
	b := p.Service.Spec.Backup
	major, _, _ := strings.Cut(upstream.ImageVersion(image), ".")
	return fmt.Sprintf("-%.3x", sha256.Sum256(fmt.Appendln(nil, p.Service.UID, strings.TrimSuffix(b.Destination, "/"), b.Endpoint, major)))
}

// archiveMatchesSpec reports whether the Cluster's archive is in the location that the service's spec names.
func (p Manager) archiveMatchesSpec(cluster *unstructured.Unstructured) bool {
	return strings.HasSuffix(Of(cluster), p.archiveSuffix(upstream.StringAt(cluster.Object, "spec.imageName")))
}

// Of returns the archive that a Cluster writes to, or "" if there is none or the Cluster is nil.
func Of(cluster *unstructured.Unstructured) string {
	if cluster == nil {
		return ""
	}
	plugins, _, _ := unstructured.NestedSlice(cluster.Object, "spec", "plugins")
	for _, plugin := range plugins {
		plugin, _ := plugin.(upstream.Tree)
		name := upstream.StringAt(plugin, "parameters.serverName")
		if plugin["name"] == Plugin && name == upstream.StringAt(plugin, "parameters.barmanObjectName") {
			return name
		}
	}
	return ""
}

// AddArchive makes a Cluster write to an archive, through the ObjectStore of the same name.
func AddArchive(spec upstream.Tree, archive string) {
	plugins, _ := spec["plugins"].([]any)
	spec["plugins"] = append(plugins, upstream.Tree{
		"name":          Plugin,
		"isWALArchiver": true,
		"parameters":    upstream.Tree{"barmanObjectName": archive, "serverName": archive},
	})
}

func archivingFails(cluster *unstructured.Unstructured) bool {
	return upstream.Condition(cluster, "ContinuousArchiving")["status"] == "False"
}
