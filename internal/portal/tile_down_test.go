package portal_test

import (
	"fmt"
	"net/http"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestTiles_ShowWhenDown(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	primary := h.addon("notes").Status.Plan.Chart.Annotations[v1alpha1.ChartAnnotationPrimary]
	for _, c := range []struct {
		name          string
		ready, worker int32
		down          bool
	}{{primary, 0, 1, true}, {primary, 1, 0, false}, {"web", 0, 0, true}, {"web", 1, 0, false}} {
		h.setStatus("notes", func(a *v1alpha1.ZaentrumAddon) {
			a.Status.Phase = v1alpha1.PhaseDegraded
			a.Status.Components = []v1alpha1.Component{
				{Name: "worker", Kind: "Deployment", Ready: c.worker, Desired: 1}, {Name: c.name, Kind: "Deployment", Ready: c.ready, Desired: 1},
			}
		})
		h.eventually(fmt.Sprintf("%+v", c), func() error {
			var got apitype.Tiles
			if h.expect("GET", apitype.PathTiles, nil, http.StatusOK, &got); len(got.Tiles) != 2 || got.Tiles[0].Down != c.down || got.Tiles[1].Down {
				return fmt.Errorf("got %+v", got)
			}
			return nil
		})
	}
}
