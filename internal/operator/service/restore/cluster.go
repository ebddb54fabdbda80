package restore

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/archive"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/values"
)

// Source names the archive in the externalClusters of a Cluster.
const Source = "zae-restore"

func restoreStoreName(cluster string) string { return cluster + "-restore" }

// AddBootstrap makes a Cluster bootstrap from an archive. It keeps the database, owner and Secret of bootstrap.initdb.
func AddBootstrap(spec upstream.Tree, cluster string, status *servicesv1.RestoreStatus) {
	recovery := upstream.Tree{"source": Source, "database": cmp.Or(upstream.StringAt(spec, "bootstrap.initdb.database"), defaultDatabase)}
	recovery["owner"] = recovery["database"]
	for _, field := range []string{"owner", "secret"} {
		if v := values.Lookup(spec, "bootstrap.initdb."+field); v != nil {
			recovery[field] = v
		}
	}
	// PostgreSQL fails if it does not reach a target. Without one, it takes any WAL file that it cannot fetch for the end.
	if status.Time != "" {
		recovery["recoveryTarget"] = upstream.Tree{"targetTime": status.Time}
	} else if end := status.End; end != nil {
		recovery["recoveryTarget"] = upstream.Tree{"backupID": end.Backup, "targetTLI": strconv.FormatInt(end.Timeline, 10), "targetLSN": end.LSN}
	}
	spec["bootstrap"] = upstream.Tree{"recovery": recovery}
	sources, _ := spec["externalClusters"].([]any)
	spec["externalClusters"] = append(sources, upstream.Tree{
		"name": Source,
		"plugin": upstream.Tree{
			"name":       archive.Plugin,
			"parameters": upstream.Tree{"barmanObjectName": restoreStoreName(cluster), "serverName": status.Archive},
		},
	})
}

// TrustsSource reports whether a pod mounts the CA of the archive that its Cluster was restored from.
// CloudNativePG replaces such a pod once the Cluster no longer names that archive.
func TrustsSource(pod *corev1.Pod, cluster string) bool {
	ofSource := func(item corev1.KeyToPath) bool { return strings.HasPrefix(item.Path, restoreStoreName(cluster)+"/") }
	return slices.ContainsFunc(pod.Spec.Volumes, func(volume corev1.Volume) bool {
		return volume.Projected != nil && slices.ContainsFunc(volume.Projected.Sources, func(source corev1.VolumeProjection) bool {
			return source.Secret != nil && slices.ContainsFunc(source.Secret.Items, ofSource)
		})
	})
}
