package apitype

import "zaentrum.io/zae/api/v1alpha1"

// Deployed returns the deployed route, or nil.
func (a *AddonChart) Deployed() *v1alpha1.Route {
	if a.DeployedRoute == nil {
		return nil
	}
	return &a.DeployedRoute.Route
}
