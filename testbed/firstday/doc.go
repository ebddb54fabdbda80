// Package firstday tests the zae binary against real identity providers, proxies and registries. It needs no cluster.
package firstday
