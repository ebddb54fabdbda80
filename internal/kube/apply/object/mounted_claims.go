package object

import "zaentrum.io/zae/internal/kube/manifest"

// MountedClaims returns the names of the PVCs that are volumes of a Deployment's or a Job's pods.
func MountedClaims(workload manifest.Object) (names []string) {
	spec := Map(Map(Map(workload.Tree["spec"])["template"])["spec"])
	for _, volume := range Items(spec["volumes"]) {
		if name, _ := Map(volume["persistentVolumeClaim"])["claimName"].(string); name != "" {
			names = append(names, name)
		}
	}
	return names
}
