package discovery

import (
	"cmp"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
)

// Flags are the flags of a command that an addon declares.
type Flags struct {
	args, query []string
	data        string
}

// Register adds the flags to the root command's own flags.
func (f *Flags) Register(flags *pflag.FlagSet) {
	flags.StringArrayVar(&f.args, "arg", nil, "path parameter `KEY=VALUE` for a command provided by an addon (repeatable)")
	flags.StringArrayVar(&f.query, "query", nil, "query parameter `KEY=VALUE` for a command provided by an addon (repeatable)")
	flags.StringVar(&f.data, "data", "", "request body for a command provided by an addon, as `JSON`")
	for _, name := range []string{"arg", "query", "data"} {
		flags.Lookup(name).Hidden = true // the help of zae discover describes them
	}
}

// Used reports whether any of the flags is set.
func (f *Flags) Used() bool { return len(f.args)+len(f.query)+len(f.data) > 0 }

type request struct {
	method, path string
	query        url.Values
	body         json.RawMessage
}

func (f *Flags) request(s *Service, c *appmanifest.Command) (*request, error) {
	key := cmp.Or(s.ProxyKey, s.Name)
	// The request carries the user's token, so a manifest must not direct it outside the addon's proxy.
	if !appmanifest.IsLabel(key) || appmanifest.PathProblem(c.Path) != "" {
		return nil, fault.New(fault.Manifest, "%s declares an invalid path or proxy key for %s", s.Name, c.Name)
	}

	args, err := pairs("--arg", f.args)
	if err != nil {
		return nil, err
	}

	filled, err := fill(c.Path, args)
	if err != nil {
		return nil, err
	}

	path, declaredQuery, _ := strings.Cut(filled, "?")
	r := &request{method: strings.ToUpper(cmp.Or(c.Method, http.MethodGet)), path: apitype.PathApps + "/" + key + path}
	if r.query, err = pairs("--query", f.query); err != nil {
		return nil, err
	}

	declared, _ := url.ParseQuery(declaredQuery) // PathProblem has checked the escapes
	for name, values := range declared {
		r.query[name] = append(values, r.query[name]...)
	}

	switch {
	case f.data == "":
	case r.method == http.MethodGet || r.method == http.MethodHead:
		return nil, fault.New(fault.Usage, "--data cannot be used: %s %s is a %s request", s.Name, c.Name, r.method)
	case !json.Valid([]byte(f.data)):
		return nil, fault.New(fault.Usage, "--data is not valid JSON")
	default:
		r.body = json.RawMessage(f.data)
	}

	return r, nil
}

func pairs(flag string, items []string) (url.Values, error) {
	out := url.Values{}
	for _, item := range items {
		key, value, ok := strings.Cut(item, "=")
		if !ok || key == "" {
			return nil, fault.New(fault.Usage, "%s must be KEY=VALUE", flag)
		}
		out.Add(key, value)
	}
	return out, nil
}

var placeholder = lazy.Regexp(`\{([^{}/]+)\}`)

// placeholders returns the distinct keys of the {KEY} placeholders in path.
func placeholders(path string) []string {
	var keys []string
	for _, match := range placeholder().FindAllStringSubmatch(path, -1) {
		if !slices.Contains(keys, match[1]) {
			keys = append(keys, match[1])
		}
	}
	return keys
}

// fill replaces each placeholder with the last value of its argument, escaped as one path segment or query value.
func fill(path string, args url.Values) (string, error) {
	for _, key := range placeholders(path) {
		if !args.Has(key) {
			return "", fault.New(fault.Usage, "--arg %s=VALUE is missing", key)
		}
		value := args[key][len(args[key])-1]
		if value == "" || value == "." || value == ".." { // would address the parent resource
			return "", fault.New(fault.Usage, `--arg %s must not be empty, "." or ".."`, key)
		}
		path = strings.ReplaceAll(path, "{"+key+"}", strings.ReplaceAll(url.QueryEscape(value), "+", "%20"))
	}
	return path, nil
}
