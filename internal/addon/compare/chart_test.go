package compare_test

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/compare"
)

func TestVersions_ChartFacts(t *testing.T) {
	t.Parallel()
	type facts = compare.Version
	isolated := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	for name, tc := range map[string]struct {
		before, after facts
		want          string
	}{
		"no change":           {},
		"newly deprecated":    {facts{}, facts{Deprecated: true}, compare.Deprecated},
		"still deprecated":    {facts{Deprecated: true}, facts{Deprecated: true}, ""},
		"newly unsupported":   {facts{}, facts{Unsupported: true}, compare.NewWarning},
		"still unsupported":   {facts{Unsupported: true}, facts{Unsupported: true}, ""},
		"another route":       {facts{Route: isolated}, facts{}, compare.AccessChanged},
		"the same route":      {facts{Route: isolated}, facts{Route: isolated}, ""},
		"a tag that differs":  {facts{}, facts{OtherTag: "2.0.0"}, compare.TagMismatch},
		"a tag that differed": {facts{OtherTag: "2.0.0"}, facts{}, ""},
	} {
		if got := findingIDs(&tc.before, &tc.after); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestVersions_Signatures(t *testing.T) {
	t.Parallel()
	key := func(signer string) *v1alpha1.ChartSignature {
		return &v1alpha1.ChartSignature{Verified: true, Method: v1alpha1.SignedWithKey, Signer: signer}
	}
	workflow := func(issuer, ref string) *v1alpha1.ChartSignature {
		return &v1alpha1.ChartSignature{Verified: true, Method: v1alpha1.SignedKeyless, Issuer: issuer, Signer: "release@refs/" + ref}
	}
	unverified := &v1alpha1.ChartSignature{Message: "it has no signature"}
	for name, tc := range map[string]struct {
		before, after *v1alpha1.ChartSignature
		want          string
	}{
		"the same signer":               {key("acme"), key("acme"), ""},
		"a first signature":             {nil, key("acme"), ""},
		"a first verified signature":    {unverified, key("acme"), ""},
		"an unverified chart":           {nil, unverified, compare.Unverified},
		"a chart that no rule covers":   {key("acme"), nil, compare.Unverified},
		"another signer":                {key("acme"), key("other"), compare.SignerChanged},
		"a workflow's next tag":         {workflow("ci", "tags/v1"), workflow("ci", "tags/v2"), ""},
		"a workflow's branch":           {workflow("ci", "tags/v1"), workflow("ci", "heads/fork"), compare.SignerChanged},
		"another issuer":                {workflow("ci", "tags/v1"), workflow("other", "tags/v1"), compare.SignerChanged},
		"keys that are named like tags": {key("release@refs/tags/v1"), key("release@refs/tags/v2"), compare.SignerChanged},
	} {
		before, after := version("1.0.0"), version("1.0.1")
		before.Chart.Signature = tc.before
		after.Chart.Signature = tc.after
		if got := findingIDs(before, after); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestVersions_VersionNumbers(t *testing.T) {
	t.Parallel()
	const notHigher = "version-not-raised: the chart changed, but its version is not higher than the previous one"
	chart := func(name, version, digest string) *compare.Version {
		return &compare.Version{Chart: v1alpha1.PlanChart{Name: name, Version: version, Digest: digest}}
	}
	deployed := chart("notes", "1.9.0", "a")
	for name, tc := range map[string]struct {
		before, after *compare.Version
		want          string
	}{
		"a higher version":            {deployed, chart("notes", "1.10.0", "b"), ""},
		"the same archive":            {deployed, deployed, ""},
		"a name in another case":      {deployed, chart("Notes", "2.0.0", "b"), ""},
		"a republished version":       {deployed, chart("notes", "1.9.0", "b"), notHigher},
		"an invalid version":          {deployed, chart("notes", "next", "b"), notHigher},
		"an invalid previous version": {chart("notes", "next", "b"), deployed, notHigher},
		"a lower version":             {deployed, chart("notes", "1.8.0", "b"), "version-not-raised: the chart is downgraded"},
		"another chart":               {deployed, chart("wiki", "2.0.0", "b"), "version-not-raised: the previous version is a different chart: notes"},
	} {
		if got := findingLines(tc.before, tc.after); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestVersions_ChartAnnotations(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		key, from, to              string
		fromTruncated, toTruncated bool
		want                       string
	}{
		"another tool's":        {key: "artifacthub.io/changes", from: "a", to: "b"},
		"the title":             {key: v1alpha1.ChartAnnotationTitle, from: "a", to: "b"},
		"the same roles":        {key: v1alpha1.ChartAnnotationRoles, from: "a", to: "a"},
		"other roles":           {key: v1alpha1.ChartAnnotationRoles, from: "a", to: "b", want: compare.AccessChanged},
		"a new public path":     {key: v1alpha1.ChartAnnotationPublicPaths, to: "/api", want: compare.AccessChanged},
		"another primary":       {key: v1alpha1.ChartAnnotationPrimary, from: "a", to: "b", want: compare.PrimaryChanged},
		"an unknown one":        {key: "zaentrum.io/future", from: "a", to: "b", want: compare.FieldChanged},
		"one that was too long": {key: v1alpha1.ChartAnnotationManifest, from: "a", to: "a", fromTruncated: true, want: compare.FieldChanged},
		"one that is too long":  {key: v1alpha1.ChartAnnotationManifest, from: "a", to: "a", toTruncated: true, want: compare.FieldChanged},
	} {
		annotated := func(number, value string, truncated bool) *compare.Version {
			v := version(number)
			v.Chart.Annotations = map[string]string{tc.key: value}
			if truncated {
				v.Truncated = []string{tc.key}
			}
			return v
		}
		got := findingIDs(annotated("1.0.0", tc.from, tc.fromTruncated), annotated("1.0.1", tc.to, tc.toTruncated))
		if got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
