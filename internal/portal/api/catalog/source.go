package catalog

import (
	"context"
	"fmt"
	"path"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

const (
	// listingTTL is how long a source's listing, or its error, is used before the source is read again.
	listingTTL = time.Minute
	// A request waits this long, counted from the start of a read, and then continues with what it has.
	firstReadWait = 10 * time.Second
	rereadWait    = time.Second
)

const builtinName = "builtin"

// source is a Helm repository, an OCI chart or the built-in catalog, with its cached listing.
type source struct {
	name, url string

	mu      sync.Mutex
	listing listing
	readAt  time.Time // of the last attempt
	// pending is closed when requests need not wait for the running read any longer. It is nil between reads.
	pending <-chan struct{}
}

// listing is the result of reading a source. Its entries are shared and must not be modified.
type listing struct {
	entries     []entry
	refreshedAt *metav1.Time
	problem     string
}

// entry is a chart with its lowercase search texts.
type entry struct {
	apitype.CatalogEntry
	lowerName, text string
}

// parseSource parses NAME=URL. Errors do not quote the URL, which may contain a credential.
func parseSource(text string) (*source, error) {
	name, url, _ := strings.Cut(text, "=")
	if len(validation.IsDNS1123Label(name)) > 0 {
		return nil, fault.New(fault.Usage, "invalid catalog source: expected NAME=URL, where NAME has lowercase letters, digits and '-'")
	}
	s := &source{name: name, url: strings.TrimSuffix(url, "/")}
	parse := chart.IndexReference
	if s.isOCI() {
		parse = chart.ParseReference
	}
	switch ref, err := parse(s.url); {
	case err != nil:
		return nil, fault.New(fault.Usage, "catalog source %s: %s", name, err).
			WithHint("use the https:// URL of a Helm repository, or oci://registry/path/chart")
	case ref.Tag != "" || strings.Contains(url, "?"):
		return nil, fault.New(fault.Usage, "catalog source %s: the URL must not have a tag or a query", name).
			WithHint("put credentials in the --registry-config file")
	}
	return s, nil
}

func (s *source) isOCI() bool { return strings.HasPrefix(s.url, chart.SchemeOCI+"://") }

func (s *source) isBuiltin() bool { return s.url == chart.BuiltinRepository }

// mayList reports whether the source could have a chart, without reading it.
func (s *source) mayList(name string) bool { return !s.isOCI() || path.Base(s.url) == name }

func (s *source) current() listing {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.listing
}

// refresh starts to read a source whose listing has expired. It returns the channel to wait for, or nil.
func (c *Service) refresh(s *source) <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.pending != nil || (!s.readAt.IsZero() && c.now().Sub(s.readAt).Abs() < listingTTL) {
		return s.pending
	}
	limit := rereadWait
	if s.readAt.IsZero() {
		limit, s.listing.problem = firstReadWait, "still loading"
	}
	waiting, done := context.WithTimeout(c.ctx, limit)
	s.pending = waiting.Done()
	go func() {
		defer done()
		entries, problem, err := c.read(s)
		s.mu.Lock()
		defer s.mu.Unlock()
		s.pending, s.readAt = nil, c.now()
		if err != nil {
			s.listing.problem = err.Error()
			return
		}
		s.listing = listing{entries: entries, refreshedAt: &metav1.Time{Time: s.readAt}, problem: problem}
	}()
	return s.pending
}

// read returns a source's addon charts, and a description of any that it had to skip.
func (c *Service) read(s *source) (entries []entry, problem string, err error) {
	defer func() {
		if p := recover(); p != nil { // a source must not crash the server
			err = fault.Recovered(p, "internal error while reading the source")
		}
	}()

	if s.isBuiltin() {
		charts, err := c.fetcher.ListBuiltin()
		if err != nil {
			return nil, "", err
		}
		for _, m := range charts {
			entries = append(entries, newEntry(c.apiEntry(s, m)))
		}
		return entries, "", nil
	}

	if s.isOCI() {
		found, err := c.describe(c.ctx, s, path.Base(s.url), "")
		if err != nil {
			return nil, "", err
		}
		return []entry{newEntry(found.CatalogEntry)}, "", nil
	}

	index, err := c.fetcher.ListAddons(c.ctx, s.url)
	for _, m := range index.Addons {
		entries = append(entries, newEntry(c.apiEntry(s, m)))
	}

	if len(index.Invalid) > 0 {
		problem = fmt.Sprintf("the index has invalid entries for %s", fault.JoinFirst(index.Invalid))
	}
	return entries, problem, err
}

func (c *Service) apiEntry(s *source, m chart.Metadata) apitype.CatalogEntry {
	e := apitype.CatalogEntry{
		ID:          s.name + "/" + m.Name,
		Name:        m.Name,
		Source:      s.name,
		Version:     m.Version,
		AppVersion:  m.AppVersion,
		Title:       m.Annotations[v1alpha1.ChartAnnotationTitle],
		Description: m.Description,
		Keywords:    m.Keywords,
		Deprecated:  m.Deprecated,
		Icon:        m.Annotations[v1alpha1.ChartAnnotationIcon],
		Category:    m.Annotations[v1alpha1.ChartAnnotationCategory],
	}
	e.Repo, e.Chart = s.locate(m.Name)
	if s.isBuiltin() && route.AsksForIsolation(m.Annotations) && !c.HasDomain {
		e.Unavailable = route.NoDomain
	}
	return e
}

// locate returns the repository and the chart as a CreateRequest has them.
func (s *source) locate(name string) (repo, ref string) {
	if s.isBuiltin() {
		return "", s.url + "/" + name
	}
	if s.isOCI() {
		return "", s.url
	}
	return s.url, name
}

func newEntry(e apitype.CatalogEntry) entry {
	text := strings.Join(append([]string{e.ID, e.Title, e.Description, e.Category}, e.Keywords...), "\n")
	return entry{CatalogEntry: e, lowerName: strings.ToLower(e.Name), text: strings.ToLower(text)}
}
