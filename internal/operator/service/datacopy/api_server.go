package datacopy

import (
	"fmt"

	"zaentrum.io/zae/internal/service/serviceplan"
)

// checkOtherConsumers returns an error if a consumer that is not an addon could write during a copy.
func (p Copier) checkOtherConsumers() error {
	if p.APIServerRuns {
		refusal := serviceplan.RefuseOwnMigration(p.Service)
		return fmt.Errorf("%w; %s", refusal, refusal.Hint)
	}
	return serviceplan.CheckStoppable(p.Service.Status.UsedBy)
}
