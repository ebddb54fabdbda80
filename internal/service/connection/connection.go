// Package connection parses the URIs of datastores, connects to them, and establishes whether two connections lead to
// different servers.
//
// URIs come from users. They never cause a file or an environment variable to be used, and no error quotes a URI or a
// server's response, since either can contain a credential.
package connection

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"
)

// Connection describes how to reach a datastore. Its exported strings are the keys of a connection Secret.
type Connection struct {
	URI string
	// Host and Port are comma-separated if the URI has several hosts. Port is a single value if all hosts share it.
	Host, Port                   string
	Username, Password, Database string
	// TLS makes InCluster publish a URI that uses TLS.
	TLS bool

	inCluster bool
	protocol  *Protocol
	hosts     []string
	// unchecked explains why only the consumers can use the connection, for example because it names their files.
	unchecked string
}

// Hosts returns every name or address that a client could connect to.
func (c Connection) Hosts() []string { return c.hosts }

// IsInCluster reports whether the host is a Service of a managed or adopted datastore.
func (c Connection) IsInCluster() bool { return c.inCluster }

// Protocol is the wire protocol of a kind of datastore.
type Protocol struct {
	schemes []scheme // the first is used in the cluster, and the second there with TLS
	// bearer is true if the password is a bearer token, which has no place in the URI.
	bearer bool
	// parse returns false if the URI is invalid.
	parse func(uri string, s scheme) (Connection, bool)
	ping  func(ctx context.Context, dial Dialer, c Connection) error
	// distinct returns nil if next is another server than old. It is nil for protocols that store no data.
	distinct func(ctx context.Context, dial Dialer, next, old Connection) error
}

// scheme is a URI scheme and its default port.
type scheme struct{ name, port string }

// Parse parses an external URI.
func (p *Protocol) Parse(uri string) (Connection, error) {
	for _, s := range p.schemes {
		if !strings.HasPrefix(strings.ToLower(uri), s.name+"://") {
			continue
		}
		if c, ok := p.parse(uri, s); ok {
			c.URI, c.protocol = uri, p
			return c, nil
		}
	}
	return Connection{}, fmt.Errorf("must have the form %s://[USER:PASSWORD@]HOST[:PORT], with special characters percent-encoded (@ as %%40, / as %%2F, ? as %%3F, # as %%23)", p.schemes[0].name)
}

// InCluster completes a connection whose host is the name of a Service.
func (p *Protocol) InCluster(c Connection, namespace string) Connection {
	s := p.schemes[0]
	if c.TLS {
		s = p.schemes[1]
	}
	c.Host, c.Port = c.Host+"."+namespace+".svc", cmp.Or(c.Port, s.port)
	u := url.URL{Scheme: s.name, Host: net.JoinHostPort(c.Host, c.Port), Path: c.Database}
	if s.name == "clickhouses" { // more clients support the parameter than the scheme
		u.Scheme, u.RawQuery = "clickhouse", "secure=true"
	}
	switch {
	case p.bearer:
	case c.Password != "":
		u.User = url.UserPassword(c.Username, c.Password)
	case c.Username != "":
		u.User = url.User(c.Username)
	}
	c.URI, c.protocol, c.hosts, c.inCluster = u.String(), p, []string{c.Host}, true
	return c
}

// setAddresses sets the host and port from a list of HOST[:PORT].
func (c *Connection) setAddresses(addresses []string, defaultPort string) {
	var ports []string
	c.hosts = nil
	for _, address := range addresses {
		u := url.URL{Host: address}
		c.hosts, ports = append(c.hosts, u.Hostname()), append(ports, cmp.Or(u.Port(), defaultPort))
	}
	if len(slices.Compact(slices.Clone(ports))) == 1 {
		ports = ports[:1]
	}
	c.Host, c.Port = strings.Join(c.hosts, ","), strings.Join(ports, ",")
}

// parseURL parses a URI that has the generic syntax and one host.
func parseURL(uri string, s scheme) (Connection, bool) {
	u, err := url.Parse(uri)
	if err != nil || u.Hostname() == "" || strings.Contains(u.Host, ",") || hasUnescapedPassword(u) {
		return Connection{}, false
	}
	c := Connection{Username: u.User.Username(), Database: strings.TrimPrefix(u.Path, "/")}
	c.Password, _ = u.User.Password()
	c.setAddresses([]string{u.Host}, s.port)
	return c, true
}

// hasUnescapedPassword detects an unescaped "/", "?" or "#" in the password, which causes part of the credentials to be
// parsed as the host.
func hasUnescapedPassword(u *url.URL) bool {
	parameter, _, _ := strings.Cut(u.RawQuery, "=")
	return strings.Contains(u.EscapedPath()+parameter+u.Fragment, "@")
}
