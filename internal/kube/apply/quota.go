package apply

import "zaentrum.io/zae/internal/base/lazy"

var quotaName = lazy.Regexp(`exceeded quota: ([a-z0-9.-]+),`)

// ExceededQuota returns the name of the ResourceQuota that refused a request, or "".
func ExceededQuota(err error) string {
	if !isQuotaExceeded(err) {
		return ""
	}
	match := quotaName().FindStringSubmatch(err.Error())
	if match == nil {
		return ""
	}
	return match[1]
}
