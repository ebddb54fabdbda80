package addons

import (
	"cmp"
	"context"
	"slices"

	"golang.org/x/sync/errgroup"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/imageref"
)

// imageUpdates checks the images of the deployed addons. It omits those that are known to be the newest.
func (s *Service) imageUpdates(ctx context.Context, all []*v1alpha1.ZaentrumAddon) []apitype.ImageUpdate {
	ctx, cancel := context.WithTimeout(ctx, versionsTimeout)
	defer cancel()
	updates := []apitype.ImageUpdate{}
	for _, a := range all {
		if history := a.Status.History; len(history) > 0 {
			_, tagInput := plan.ImageInputs(cmp.Or(a.Status.Plan, &v1alpha1.Plan{}).Chart.Annotations)
			updates = append(updates, apitype.ImageUpdate{Name: a.Name, Image: history[0].AppImage, TagInput: tagInput, ManagedBy: v1alpha1.ManagerOf(a).Name})
		}
	}
	var checks errgroup.Group
	checks.SetLimit(concurrentChecks)
	for i := range updates {
		checks.Go(func() error {
			s.checkImage(ctx, &updates[i])
			return nil
		})
	}
	_ = checks.Wait() // each error is recorded with its image
	slices.SortFunc(updates, func(a, b apitype.ImageUpdate) int { return cmp.Compare(a.Name, b.Name) })
	return slices.DeleteFunc(updates, func(u apitype.ImageUpdate) bool { return len(u.Newer) == 0 && u.Skip == "" && u.Error == "" })
}

func (s *Service) checkImage(ctx context.Context, update *apitype.ImageUpdate) {
	if update.Image == "" {
		update.Skip = "its chart does not select it with the input " + update.TagInput
		return
	}
	repository, tag, _ := imageref.Parse(update.Image)
	if !imageref.IsVersion(tag) {
		update.Skip = "its tag has no version number"
		return
	}
	tags, err := s.VersionCache.fetcher.ImageTags(ctx, repository)
	if err != nil {
		update.Error = err.Error()
	}
	update.Newer = imageref.Newer(tags, tag)
}
