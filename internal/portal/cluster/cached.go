package cluster

import "zaentrum.io/zae/api/v1alpha1"

// Cached returns an addon from the watch's cache, or nil if there is none, without a request to the cluster. known is
// false until the cache has been filled. The caller must not modify the addon.
func (c *Client) Cached(name string) (addon *v1alpha1.ZaentrumAddon, known bool) {
	w := c.watch.Load()
	if w == nil || !w.HasSynced() {
		return nil, false
	}
	return w.Get(name), true
}
