package capability

import (
	"context"

	"k8s.io/client-go/rest"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/helmrelease"
)

// Prediction is what a controller would do to a capability if it is needed.
type Prediction struct {
	Status
	// Action is install, repair, reconfigure or upgrade, or empty for none.
	Action string
	// Version is the chart version after Action.
	Version string
}

var actions = map[verb]string{install: "install", repair: "repair", reconfigure: "reconfigure", upgrade: "upgrade"}

// CatalogWith returns the built-in catalog, with the content of a file for [LoadCatalog] merged into it.
func CatalogWith(overrides []byte) (*Catalog, error) { return parseCatalog(overrides) }

// Predict is like Scan, but also plans each capability as a Manager with these settings would.
func Predict(ctx context.Context, config *rest.Config, catalog *Catalog, marks helmrelease.Marks, policy UpgradePolicy) ([]Prediction, error) {
	c, err := newCluster(config, marks)
	if err != nil {
		return nil, err
	}
	controllers, err := c.findControllers(ctx, catalog.Capabilities...)
	if err != nil {
		return nil, detectionFailed("capabilities", err)
	}
	predictions := make([]Prediction, len(catalog.Capabilities))
	for i := range catalog.Capabilities {
		d := &catalog.Capabilities[i]
		o, err := c.observe(ctx, d, controllers[d.ID], nil, nil)
		if err != nil {
			return nil, detectionFailed(d.ID, err)
		}
		op := plan(d, o, policy)
		if (op.verb == repair || op.verb == reconfigure) && !chart.SameVersion(op.version, o.record.Version) {
			op.verb = upgrade
		}
		predictions[i] = Prediction{detect(d, o), actions[op.verb], op.version}
	}
	return predictions, nil
}
