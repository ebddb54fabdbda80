package cluster

import "zaentrum.io/zae/api/v1alpha1"

// AllCached returns the addons in the watch's cache, without a request to the cluster. The caller must not modify them.
func (c *Client) AllCached() []*v1alpha1.ZaentrumAddon {
	if w := c.watch.Load(); w != nil {
		return w.List()
	}
	return nil
}
