package operator

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/version"
	apiversion "k8s.io/apimachinery/pkg/version"
	"k8s.io/client-go/rest"
)

// serverVersionTTL is how long a cluster upgrade can go unnoticed.
const serverVersionTTL = 24 * time.Hour

// serverVersion caches the version of the Kubernetes API server.
type serverVersion struct {
	client rest.Interface

	mu      sync.Mutex
	version string
	read    time.Time
}

// ServerVersion returns the cluster's Kubernetes version, or "" if it cannot be read. It omits a vendor suffix, which
// version constraints would treat as a prerelease.
func (s *Shard) ServerVersion(ctx context.Context) string {
	c := &s.version
	c.mu.Lock()
	defer c.mu.Unlock()
	if s.options.Now().Sub(c.read) < serverVersionTTL {
		return c.version
	}
	var info apiversion.Info
	body, err := c.client.Get().AbsPath("/version").Timeout(10 * time.Second).DoRaw(ctx)
	if err != nil || json.Unmarshal(body, &info) != nil {
		return c.version
	}
	if v, err := version.ParseGeneric(info.GitVersion); err == nil {
		c.version, c.read = "v"+v.String(), s.options.Now()
	}
	return c.version
}
