package inputs

import (
	"maps"
	"strings"
	"sync"

	"github.com/santhosh-tekuri/jsonschema/v5"
)

// dialect is a version of JSON Schema.
type dialect struct {
	name     string
	draft    *jsonschema.Draft
	id       string           // the keyword that sets a schema's URI
	keywords map[string]shape // the keywords that hold schemas
	refs     []string         // the keywords that refer to a schema
	// modern is set from 2019-09 on: the siblings of a reference apply, and formats are only annotations.
	modern bool
	meta   func() (*jsonschema.Schema, error)
}

var (
	draft07 = newDialect("draft-07", jsonschema.Draft7, nil)

	// dialects are keyed by their $schema, without the scheme and fragment.
	dialects = map[string]*dialect{
		"json-schema.org/draft-04/schema":      newDialect("draft-04", jsonschema.Draft4, nil),
		"json-schema.org/draft-06/schema":      newDialect("draft-06", jsonschema.Draft6, nil),
		"json-schema.org/draft-07/schema":      draft07,
		"json-schema.org/draft/2019-09/schema": newDialect("2019-09", jsonschema.Draft2019, nil, "$recursiveRef"),
		"json-schema.org/draft/2020-12/schema": newDialect("2020-12", jsonschema.Draft2020, map[string]shape{"prefixItems": list}, "$dynamicRef"),
	}
)

func newDialect(name string, draft *jsonschema.Draft, more map[string]shape, dynamicRefs ...string) *dialect {
	d := &dialect{
		name:     name,
		draft:    draft,
		id:       "$id",
		keywords: maps.Clone(keywords),
		refs:     append([]string{"$ref"}, dynamicRefs...),
		modern:   len(dynamicRefs) > 0,
		meta:     sync.OnceValues(func() (*jsonschema.Schema, error) { return jsonschema.NewCompiler().Compile(draft.URL()) }),
	}
	if draft == jsonschema.Draft4 {
		d.id = "id"
	}
	if d.modern {
		maps.Copy(d.keywords, map[string]shape{"$defs": dict, "dependentSchemas": dict, "unevaluatedItems": one, "unevaluatedProperties": one})
	}
	maps.Copy(d.keywords, more)
	return d
}

// dialectOf returns the dialect that a document declares. It is draft-07 if $schema is missing or unknown; known is
// false in the second case.
func dialectOf(doc *node) (d *dialect, known bool) {
	uri, declared := doc.Field("$schema").AsString()
	name := strings.TrimSuffix(strings.TrimPrefix(strings.TrimPrefix(uri, "https://"), "http://"), "#")
	if d, ok := dialects[name]; ok {
		return d, true
	}
	return draft07, !declared
}
