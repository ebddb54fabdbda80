package report

import (
	"cmp"
	"io"
	"net/url"
	"path"
	"strings"

	"zaentrum.io/zae/internal/lint/rules"
)

// object is a JSON object in a SARIF log.
type object = map[string]any

func sarifLevelOf(s rules.Severity) string {
	if s == rules.Info {
		return "note"
	}
	return string(s)
}

// WriteSARIF writes all reports as one SARIF 2.1.0 run.
func WriteSARIF(w io.Writer, version string, reports []*Report) error {
	var descriptors []object
	index := map[string]int{}
	for i, r := range rules.Catalogue() {
		index[r.ID] = i
		descriptors = append(descriptors, sarifRule(r))
	}
	results := []object{}
	for _, r := range reports {
		for _, f := range r.Findings {
			results = append(results, r.sarifResult(f, index[f.Rule]))
		}
	}
	driver := object{"name": "zae addon lint", "rules": descriptors}
	if version != "" {
		driver["version"] = version
	}
	run := object{
		"tool":        object{"driver": driver},
		"invocations": []object{{"executionSuccessful": true}},
		"results":     results,
		"columnKind":  "unicodeCodePoints",
	}
	return writeJSON(w, object{"$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0", "runs": []object{run}})
}

func (r *Report) sarifResult(f Finding, ruleIndex int) object {
	file, line, column, text := r.repoLocation(f)
	region := object{"startLine": max(line, 1)} // GitHub requires a line
	if column > 0 {
		region["startColumn"] = column
	}
	location := object{"physicalLocation": object{"artifactLocation": sarifArtifact(cmp.Or(file, r.Source)), "region": region}}
	if f.Object != "" {
		location["logicalLocations"] = []object{{"fullyQualifiedName": f.Object, "kind": "object"}}
	}
	return object{
		"ruleId":              f.Rule,
		"ruleIndex":           ruleIndex,
		"level":               sarifLevelOf(f.Severity),
		"message":             object{"text": text},
		"locations":           []object{location},
		"partialFingerprints": object{"zae/v1": f.fingerprint()},
	}
}

func sarifRule(r rules.Rule) object {
	kind := "advice"
	if r.Guardrail {
		kind = "guardrail"
	}
	return object{
		"id":                   r.ID,
		"shortDescription":     object{"text": r.Title},
		"fullDescription":      object{"text": r.Why},
		"help":                 object{"text": r.Why + " " + r.Fix, "markdown": rules.EscapeMarkdown(r.Why) + "\n\n" + rules.EscapeMarkdown(r.Fix)},
		"defaultConfiguration": object{"level": sarifLevelOf(r.Severity)},
		"properties":           object{"tags": []string{"helm", kind}},
	}
}

// sarifArtifact converts a chart reference or a file path to an artifact location.
func sarifArtifact(file string) object {
	if u, err := url.Parse(file); err == nil && u.Scheme != "" && u.Host != "" {
		return object{"uri": u.String()}
	}
	u := url.URL{Path: file}
	if path.IsAbs(file) {
		u.Scheme = "file"
	} else if !strings.HasPrefix(file, "../") {
		return object{"uri": u.String(), "uriBaseId": "%SRCROOT%"}
	}
	return object{"uri": u.String()}
}
