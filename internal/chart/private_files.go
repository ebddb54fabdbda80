package chart

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

// PrivateFile is a file of a chart that probably holds a secret.
type PrivateFile struct {
	Name string
	// Kind describes it, as in "a private key".
	Kind string
	// Needed is set if a template reads the file, or Chart.yaml asks to include it.
	Needed bool
}

// String returns the name and the kind.
func (f PrivateFile) String() string { return Printable(f.Name) + " (" + f.Kind + ")" }

var (
	subchartRoot = lazy.Regexp(`^(charts/[^/]+/)*`)
	dotenvName   = lazy.Regexp(`^(.*\.env|\.env\..*|\.envrc)$`)
	secretsName  = lazy.Regexp(`(^|[._-])(secrets?|credentials)([._-].*)?\.(ya?ml|json|txt)$`)
	keyName      = lazy.Regexp(`\.(key|p12|pfx|jks)$`)
	sampleName   = lazy.Regexp(`[._-](example|sample|template|dist)(\.(env|ya?ml|json|txt))?$`)
	pemKey       = lazy.Regexp(`-----BEGIN [A-Z ]*PRIVATE KEY`)
	quotedText   = lazy.Regexp("\"([^\"\n]+)\"|`([^`\n]+)`")
	wildcard     = lazy.Regexp(`\*\*|[*?]|%[a-z]|\{[^}]*\}|\[[^\]]*\]|.`)
)

// withinChart returns a file's name relative to the chart or subchart that it belongs to.
func withinChart(name string) string { return subchartRoot().ReplaceAllString(name, "") }

// isStructural reports whether Helm itself reads a file, so that a chart cannot do without it.
func isStructural(name string) bool {
	name = withinChart(name)
	dir, _, _ := strings.Cut(name, "/")
	return slices.Contains([]string{"templates", "charts", crdsDir, "Chart.yaml", "values.yaml", "values.schema.json"}, dir)
}

func privateKind(f File) string {
	base := strings.ToLower(path.Base(f.Name))
	isTestValues := strings.HasPrefix(withinChart(f.Name), "ci/") && strings.HasSuffix(base, "values.yaml")
	switch {
	case isStructural(f.Name), isTestValues, path.Ext(base) == ".md":
		return ""
	case keyName().MatchString(base), pemKey().Match(f.Data):
		return "a private key"
	case sampleName().MatchString(base):
		return ""
	case dotenvName().MatchString(base):
		return "a dotenv file"
	case secretsName().MatchString(base):
		return "a file of secrets"
	case f.Name == gitDir+"/config":
		return "part of a Git repository"
	}
	return ""
}

// PrivateFiles returns the dotenv files, files of secrets and private keys among a chart's files.
func PrivateFiles(files []File) (private []PrivateFile) {
	for _, f := range files {
		if kind := privateKind(f); kind != "" {
			private = append(private, PrivateFile{Name: f.Name, Kind: kind})
		}
	}
	if len(private) == 0 {
		return nil
	}
	needed := neededFiles(files)
	for i, f := range private {
		private[i].Needed = slices.ContainsFunc(needed, func(pattern *regexp.Regexp) bool {
			return pattern.MatchString(f.Name) || pattern.MatchString(withinChart(f.Name))
		})
	}
	return private
}

// neededFiles returns patterns for the files that Chart.yaml includes, and for those that templates may read. The argument
// of .Files can come from a variable or a value, so any string in such a template, or in values.yaml, counts as a name.
func neededFiles(files []File) (patterns []*regexp.Regexp) {
	var globs, names, defaults []string
	readsFiles := false
	for _, f := range files {
		switch name := withinChart(f.Name); {
		case name == "Chart.yaml":
			tree, _ := values.Decode(f.Data) // Load reports an invalid file
			listed, _ := values.Get(tree, []string{"annotations", v1alpha1.ChartAnnotationIncludeFiles})
			text, _ := listed.(string)
			globs = append(globs, strings.Split(text, ",")...)
		case name == "values.yaml":
			tree, _ := values.DecodeFile(f.Data)
			defaults = append(defaults, values.Strings(tree)...)
		case strings.HasPrefix(name, "templates/") && bytes.Contains(f.Data, []byte(".Files")):
			readsFiles = true
			for line := range strings.Lines(string(f.Data)) {
				if strings.Contains(line, ".Files") {
					globs = append(globs, quotedStrings(line)...)
				} else {
					names = append(names, quotedStrings(line)...)
				}
			}
		}
	}

	if readsFiles {
		// A string that starts with a wildcard, such as a value "*", is more likely a host name or a format.
		globs = append(globs, slices.DeleteFunc(append(names, defaults...), func(s string) bool { return strings.IndexAny(s, "*%{[?") == 0 })...)
	}

	for _, glob := range globs {
		if pattern, err := regexp.Compile("^" + wildcard().ReplaceAllStringFunc(strings.TrimSpace(glob), globElement) + "$"); err == nil {
			patterns = append(patterns, pattern)
		}
	}
	return patterns
}

// quotedStrings returns the string literals in the template actions of a line.
func quotedStrings(line string) (found []string) {
	for action := range strings.SplitSeq(line, "{{") {
		for _, match := range quotedText().FindAllStringSubmatch(action, -1) {
			found = append(found, match[1]+match[2])
		}
	}
	return found
}

// globElement translates one element of a glob or a printf format to a regular expression.
func globElement(element string) string {
	switch {
	case element == "**":
		return ".*"
	case element == "*", element == "?":
		return "[^/]*"
	case utf8.RuneCountInString(element) == 1:
		return regexp.QuoteMeta(element)
	case element[0] == '{':
		return "(" + strings.ReplaceAll(wildcard().ReplaceAllStringFunc(element[1:len(element)-1], globElement), ",", "|") + ")"
	}
	return "[^/]*"
}
