package connection

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/values"
)

// FromSecret reads the Secret of an external datastore. The keys username, password and database supply what the URI
// lacks, and become part of it, so that every published form describes the same connection.
func (p *Protocol) FromSecret(data map[string][]byte) (Connection, error) {
	text := map[string]string{}
	for _, key := range []string{servicesv1.KeyURI, servicesv1.KeyUsername, servicesv1.KeyPassword, servicesv1.KeyDatabase} {
		decoded, err := values.ToUTF8(data[key])
		if err != nil {
			return Connection{}, fmt.Errorf("key %s: %w", key, err)
		}
		text[key] = strings.TrimRight(string(decoded), "\r\n") // a key is often made from a file
	}

	uri := strings.TrimSpace(text[servicesv1.KeyURI])
	if strings.ContainsAny(uri, "\r\n") {
		return Connection{}, errors.New("key uri has more than one line")
	}

	parsed, err := p.Parse(uri)
	if err != nil {
		return Connection{}, fmt.Errorf("key uri %w", err)
	}

	c := parsed
	c.Username = cmp.Or(c.Username, text[servicesv1.KeyUsername])
	c.Password = cmp.Or(c.Password, text[servicesv1.KeyPassword])
	c.Database = cmp.Or(c.Database, text[servicesv1.KeyDatabase])

	if p.bearer {
		return c, nil
	}
	if _, err := strconv.ParseUint(c.Database, 10, 31); p == Redis && c.Database != parsed.Database && err != nil {
		return Connection{}, errors.New("key database must be a number")
	}

	complete, err := p.Parse(completeURI(parsed, c))
	if err != nil || complete.Username != c.Username || complete.Password != c.Password || (complete.Database == "") != (c.Database == "") {
		return Connection{}, errors.New("the separate keys cannot be added to the URI; remove its empty parameters, or put everything in key uri")
	}
	return complete, nil
}

// completeURI adds the credentials and the database of c to a parsed URI that lacks them. It leaves the rest as it is.
func completeURI(parsed, c Connection) string {
	scheme, rest, _ := strings.Cut(parsed.URI, "://")
	rest, query, hasQuery := strings.Cut(rest, "?")
	authority, path, hasPath := strings.Cut(rest, "/")
	if c.Username != parsed.Username || c.Password != parsed.Password {
		userinfo := escape(c.Username)
		if c.Password != "" {
			userinfo += ":" + escape(c.Password)
		}
		authority = userinfo + "@" + authority[strings.LastIndex(authority, "@")+1:]
	}
	switch {
	case c.Database == parsed.Database:
	case strings.HasPrefix(strings.ToLower(scheme), "http"): // ClickHouse's HTTP interface has other uses for the path
		query, hasQuery = strings.TrimPrefix(query+"&database="+escape(c.Database), "&"), true
	default:
		path, hasPath = escape(c.Database), true
	}
	uri := scheme + "://" + authority
	if hasPath {
		uri += "/" + path
	}
	if hasQuery {
		uri += "?" + query
	}
	return uri
}

// escape percent-encodes all but the unreserved characters, which every client decodes alike.
func escape(s string) string { return strings.ReplaceAll(url.QueryEscape(s), "+", "%20") }
