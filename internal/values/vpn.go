package values

import (
	"fmt"
	"net/netip"
	"net/url"
	"strconv"

	"zaentrum.io/zae/api/v1alpha1"
)

// vpnProxy validates spec.vpn and returns its proxy, or "" without a VPN. Errors never quote the proxy, which may
// contain credentials.
func vpnProxy(z *v1alpha1.Zaentrum) (string, error) {
	vpn := z.Spec.VPN
	switch {
	case vpn == nil || vpn.Proxy == "":
		return "", nil
	case !validProxy(vpn.Proxy):
		return "", platformError(z, "spec.vpn.proxy must be socks5://host:port or socks5h://host:port",
			"set a host and port, without credentials or a path")
	case len(vpn.ClusterCIDRs) == 0:
		return "", platformError(z, "spec.vpn.clusterCIDRs is required with spec.vpn.proxy", cidrHint)
	}
	for i, cidr := range vpn.ClusterCIDRs {
		if p, err := netip.ParsePrefix(cidr); err != nil || p.Bits() == 0 || p.Addr().Is4In6() {
			return "", platformError(z, fmt.Sprintf("spec.vpn.clusterCIDRs[%d] must be a CIDR other than a /0 or an IPv4-mapped IPv6 range", i), cidrHint)
		}
	}
	return vpn.Proxy, nil
}

const cidrHint = "list the cluster's pod and Service ranges, such as 10.42.0.0/16"

func validProxy(proxy string) bool {
	u, err := url.Parse(proxy)
	if err != nil || u.Hostname() == "" || (proxy != "socks5://"+u.Host && proxy != "socks5h://"+u.Host) {
		return false
	}
	port, err := strconv.ParseUint(u.Port(), 10, 16)
	return err == nil && port > 0
}
