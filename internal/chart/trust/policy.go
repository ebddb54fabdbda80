// Package trust decides who must have signed a chart. It does not use the network: the chart fetcher downloads the
// signatures, and the policy holds all keys and roots of trust. Package signers has the cryptography.
package trust

import (
	"errors"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

// Use is what a chart is fetched for.
type Use string

// The uses of a chart.
const (
	Addons       Use = "addons"
	Capabilities Use = "capabilities"
	Templates    Use = "templates"
)

// anyLocation matches the charts that no other rule matches.
const anyLocation = "*"

// policyFile is the format of a policy.
type policyFile struct {
	Rules []ruleSpec `json:"rules"`
	// TrustedRoot is the content of Sigstore's trusted_root.json.
	TrustedRoot string `json:"trustedRoot"`
}

type ruleSpec struct {
	Match    string     `json:"match"`
	Mode     string     `json:"mode"`
	Charts   []Use      `json:"charts"`
	Keys     []Key      `json:"keys"`
	Keyless  []Identity `json:"keyless"`
	Keyrings []string   `json:"keyrings"`
}

// Signers lists whom a rule trusts.
type Signers struct {
	Keys     []Key
	Keyless  []Identity
	Keyrings []string
}

// Key is a cosign public key.
type Key struct {
	// Name is the signer that plans show.
	Name      string `json:"name"`
	PublicKey string `json:"publicKey"`
}

// Identity is a signer with short-lived certificates.
type Identity struct {
	Issuer  string `json:"issuer"`
	Subject string `json:"subject"`
	// SubjectRegexp must match the whole subject.
	SubjectRegexp string `json:"subjectRegexp"`
}

// Policy maps chart locations to their signers. A nil Policy has no rules. It is safe for concurrent use.
type Policy struct {
	rules      []*Rule // longest location first
	reportOnly bool
}

// Rule lists the signers of the charts at one location. One signature by any of them is enough.
type Rule struct {
	// Enforce is false in warn mode.
	Enforce bool

	location string // canonical; empty matches everything
	uses     []Use
	signers  Signers
	verify   Verifier
}

// Parse reads a policy in YAML. It rejects unknown fields, so that a typo cannot weaken the policy.
func Parse(data []byte, newVerifier VerifierFactory) (*Policy, error) {
	docs, err := values.Documents(data)
	if err != nil {
		return nil, fmt.Errorf("invalid trust policy: %w", err)
	}
	if len(docs) > 1 {
		return nil, fmt.Errorf("invalid trust policy: found %d documents; list all rules in one", len(docs))
	}

	data, _ = values.ToYAML(data) // Documents has accepted it
	var file policyFile
	if err := yaml.UnmarshalStrict(data, &file); err != nil {
		return nil, fmt.Errorf("invalid trust policy: %s", strings.TrimPrefix(innermost(err).Error(), "json: "))
	}
	if len(file.Rules) == 0 {
		return nil, errors.New("the trust policy has no rules")
	}

	p := &Policy{}
	for i, spec := range file.Rules {
		rule, err := newRule(spec, file.TrustedRoot, newVerifier)
		if err != nil {
			return nil, fmt.Errorf("rules[%d]: %w", i, err)
		}
		if other := slices.IndexFunc(p.rules, rule.overlaps); other >= 0 {
			return nil, fmt.Errorf("rules[%d] and rules[%d] match the same charts; list all signers in one rule", other, i)
		}
		p.rules = append(p.rules, rule)
	}

	slices.SortStableFunc(p.rules, func(a, b *Rule) int { return len(b.location) - len(a.location) })
	return p, nil
}

func innermost(err error) error {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err
}

func newRule(spec ruleSpec, trustedRoot string, newVerifier VerifierFactory) (_ *Rule, err error) {
	rule := &Rule{Enforce: spec.Mode != "warn", uses: spec.Charts, signers: Signers{spec.Keys, spec.Keyless, spec.Keyrings}}
	if !slices.Contains([]string{"", "warn", "enforce"}, spec.Mode) {
		return nil, errors.New("mode must be warn or enforce")
	}
	if spec.Match != anyLocation {
		if rule.location, err = parseMatch(spec.Match); err != nil {
			return nil, err
		}
	}
	if len(rule.uses) == 0 {
		rule.uses = []Use{Addons}
	}
	for _, use := range rule.uses {
		if use != Addons && use != Capabilities && use != Templates {
			return nil, fmt.Errorf("charts: unknown entry %q; use addons, capabilities or templates", use)
		}
	}
	if rule.verify, err = newVerifier(rule.signers, trustedRoot); err != nil {
		return nil, err
	}
	return rule, nil
}

func parseMatch(match string) (string, error) {
	u, err := url.Parse(match)
	switch {
	case err != nil || u.Hostname() == "" || (u.Scheme != "oci" && u.Scheme != "https"):
		return "", errors.New(`match must be oci://HOST[/PATH], https://HOST[/PATH] or "*"`)
	case u.User != nil || strings.ContainsAny(match, "*?# "):
		return "", errors.New("match is a prefix, and cannot contain a wildcard, a query or credentials")
	case u.Scheme == "oci" && strings.ContainsAny(u.Path, ":@"):
		return "", errors.New("match cannot contain a tag or a digest")
	}
	u.Path = strings.TrimSuffix(strings.TrimSuffix(u.Path, "/"), "/index.yaml") // an index stands for its repository
	return canonical(u), nil
}

// canonical returns one spelling of a location, so that another spelling cannot avoid its rule. The result ends with a
// slash, so that a prefix matches whole segments.
func canonical(u *url.URL) string {
	host := strings.TrimSuffix(strings.ToLower(u.Hostname()), ".")
	if host == "index.docker.io" || host == "registry-1.docker.io" {
		host = "docker.io"
	}
	if port := strings.TrimLeft(u.Port(), "0"); port != "" && port != "443" {
		host += ":" + port
	}
	return u.Scheme + "://" + host + strings.TrimSuffix(path.Clean("/"+strings.ToLower(u.Path)), "/") + "/"
}

func (r *Rule) overlaps(other *Rule) bool {
	return r.location == other.location && slices.ContainsFunc(r.uses, other.covers)
}

func (r *Rule) covers(use Use) bool { return slices.Contains(r.uses, use) }

// For returns the rules that cover one use of charts.
func (p *Policy) For(use Use) *Policy {
	if p == nil {
		return nil
	}
	return &Policy{rules: slices.DeleteFunc(slices.Clone(p.rules), func(r *Rule) bool { return !r.covers(use) })}
}

// ReportOnly returns the rules for addons, for a process that shows charts and never deploys them. Its fetcher reports
// signatures and refuses nothing.
func (p *Policy) ReportOnly() *Policy {
	if p = p.For(Addons); p != nil {
		p.reportOnly = true
	}
	return p
}

// IsReportOnly reports whether p comes from ReportOnly.
func (p *Policy) IsReportOnly() bool { return p != nil && p.reportOnly }

// archiveSuffix matches what helm package appends to a chart's name, in a canonical location.
var archiveSuffix = lazy.Regexp(`-v?\d+\.\d+\.\d+[^/]*\.tgz/$`)

// Match returns the rule with the longest prefix of a chart's URL, or nil. REPO/NAME is a prefix of
// REPO/NAME-VERSION.tgz.
func (p *Policy) Match(chartURL string) *Rule {
	if p == nil {
		return nil
	}
	var location string // only "*" matches an invalid URL
	if u, err := url.Parse(chartURL); err == nil {
		location = canonical(u)
	}
	unversioned := archiveSuffix().ReplaceAllString(location, "/")
	for _, rule := range p.rules {
		if strings.HasPrefix(location, rule.location) || strings.HasPrefix(unversioned, rule.location) {
			return rule
		}
	}
	return nil
}

// IsFallback reports whether the rule matches "*".
func (r *Rule) IsFallback() bool { return r.location == "" }

// AcceptsCosign reports whether the rule has a cosign key or a keyless identity.
func (r *Rule) AcceptsCosign() bool { return len(r.signers.Keys) > 0 || len(r.signers.Keyless) > 0 }

// AcceptsProvenance reports whether the rule has a keyring.
func (r *Rule) AcceptsProvenance() bool { return len(r.signers.Keyrings) > 0 }
