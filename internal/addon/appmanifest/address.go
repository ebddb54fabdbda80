package appmanifest

import (
	"net"
	"net/url"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/fault"
)

const maxAddress = 512

// Address is a Service inside the cluster.
type Address struct {
	Service string
	// Namespace is empty for the platform's namespace.
	Namespace string
	// Port is never 0.
	Port int
}

// ParseAddress parses http://NAME[:PORT] or http://NAME.NAMESPACE.svc[.cluster.local][:PORT], with an optional trailing
// slash. namespace is the platform's. IP addresses, external names and Kubernetes system Services are rejected with
// fault.Invalid. Errors never quote the address.
func ParseAddress(raw, namespace string) (Address, error) {
	invalid := func(reason string) (Address, error) {
		return Address{}, fault.New(fault.Invalid, "%s", reason).WithFields("proxyUrl").
			WithHint("use a Service URL: http://my-addon, http://my-addon:8080 or http://my-addon.its-namespace.svc")
	}
	switch {
	case raw == "":
		return invalid("is required")
	case len(raw) > maxAddress:
		return invalid("is longer than " + strconv.Itoa(maxAddress) + " bytes")
	case strings.ContainsFunc(raw, func(r rune) bool { return r <= ' ' || r >= 0x7f || r == '\\' }):
		return invalid("contains an invalid character")
	}

	u, err := url.Parse(raw)
	switch {
	case err != nil:
		return invalid("is not a valid URL")
	case !strings.EqualFold(u.Scheme, "http") || u.Opaque != "":
		return invalid("must start with http://")
	case u.User != nil:
		return invalid("must not contain credentials")
	case (u.Path != "" && u.Path != "/") || u.RawQuery != "" || u.ForceQuery || strings.Contains(raw, "#"):
		return invalid("must not have a path, query or fragment")
	}

	a := Address{Port: 80}
	if port := u.Port(); port != "" || strings.HasSuffix(u.Host, ":") {
		n, err := strconv.Atoi(port)
		if err != nil || n < 1 || n > 65535 || strconv.Itoa(n) != port {
			return invalid("the port must be a number from 1 to 65535")
		}
		a.Port = n
	}

	labels := strings.Split(strings.ToLower(u.Hostname()), ".")
	a.Service = labels[0]
	switch domain := strings.Join(labels[min(2, len(labels)):], "."); {
	case len(labels) == 1:
	case domain == "svc", domain == "svc.cluster.local":
		a.Namespace = labels[1]
	default:
		return invalid("the host must be the name of a Service, not an IP address or a name outside the cluster")
	}

	// Service names start with a letter, which rules out every numeric IP notation.
	if !IsServiceName(a.Service) || (a.Namespace != "" && !IsLabel(a.Namespace)) || strings.Contains(u.Host, "[") {
		return invalid("the host must be the name of a Service, not an IP address")
	}
	if a.Service == "localhost" {
		return invalid("the host must be the name of a Service, not localhost")
	}
	if (a.Namespace == "default" && a.Service == "kubernetes") || strings.HasPrefix(a.Namespace, "kube-") {
		return invalid("Kubernetes system Services cannot be addons")
	}

	if a.Namespace == namespace {
		a.Namespace = ""
	}
	return a, nil
}

// Host returns the host name to connect to.
func (a Address) Host() string {
	if a.Namespace == "" {
		return a.Service
	}
	return a.Service + "." + a.Namespace + ".svc"
}

// URL returns the normalized address.
func (a Address) URL() string {
	if a.Port == 80 {
		return "http://" + a.Host()
	}
	return "http://" + net.JoinHostPort(a.Host(), strconv.Itoa(a.Port))
}

// Workload returns the Service name, qualified with its namespace if that is not the platform's.
func (a Address) Workload() string {
	if a.Namespace == "" {
		return a.Service
	}
	return a.Service + "." + a.Namespace
}

// IsServiceName reports whether s is a valid Service name (a DNS-1035 label).
func IsServiceName(s string) bool { return len(validation.IsDNS1035Label(s)) == 0 }
