package wrap

import (
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

// countRollingWithPVC counts the Deployments whose new pod would wait for a PVC that the only old pod holds.
func countRollingWithPVC(o outcome) (n int) {
	for _, w := range o.servers() {
		n += oneIf(w.rollsWithPVC())
	}
	return n
}

func (w workload) rollsWithPVC() bool {
	isRolling := w.ID().Kind == "Deployment" && !w.UsesRecreate()
	return isRolling && values.At[int64](w.Tree, "spec", "replicas") <= 1 && len(w.persistentVolumes()) > 0
}

var strategyKey = lazy.Regexp(`(?i)strategy(\.?type)?$`)

func (s *search) strategyChanges() (all []change) {
	for _, path := range s.activePaths() {
		if !strategyKey().MatchString(withinChart(path)) {
			continue
		}
		for _, typePath := range [][]string{child(path, "type"), path} {
			c := change{{Path: typePath, Value: "Recreate"}}
			if rolling := child(parent(typePath), "rollingUpdate"); values.At[any](s.defaults, rolling...) != nil {
				c = append(c, setting{Path: rolling})
			}
			all = append(all, c)
		}
	}
	return all
}
