package inputs

import (
	"strings"
	"testing"
)

func TestPathKind(t *testing.T) {
	const group = `{"properties":{"g":{"type":"object","properties":{"a":{"type":"string"},"m":{"type":"object"},"h":{"type":"object","properties":{"b":{"type":"string"}},"additionalProperties":true}}},"zaentrum":{"type":"object"},"no":false}}`
	for rule, tc := range map[string]struct {
		schema, path string
		want         PathKind
	}{
		"an input":                                {group, "g.a", PathInput},
		"a group":                                 {group, "g", PathGroup},
		"a map is one input":                      {group, "g.m", PathInput},
		"inside a map":                            {group, "g.m.x.y", PathInsideInput},
		"a typo in a group":                       {group, "g.aa", PathUndeclared},
		"below a string":                          {group, "g.a.x", PathUndeclared},
		"beside the groups":                       {group, "a", PathUndeclared},
		"a group that takes more":                 {group, "g.h.c.d", PathAllowed},
		"its inputs are declared":                 {group, "g.h.b", PathInput},
		"another group is not it":                 {group, "h.c", PathUndeclared},
		"the platform's own":                      {group, "zaentrum.hostname", PathUndeclared},
		"what is forbidden":                       {group, "no", PathUndeclared},
		"a root that takes more":                  {`{"properties":{"a":{}},"additionalProperties":{"type":"string"}}`, "b", PathAllowed},
		"a pattern takes more":                    {`{"properties":{"a":{}},"patternProperties":{"^x-":{}}}`, "x-b", PathAllowed},
		"one schema of several that is closed":    {`{"properties":{"a":{}},"additionalProperties":true,"allOf":[{"additionalProperties":false}]}`, "b", PathUndeclared},
		"more in the root is not more in a group": {`{"properties":{"g":{"type":"object","properties":{"a":{"type":"string"}}}},"additionalProperties":true}`, "g.b", PathUndeclared},
		"only in an alternative":                  {`{"properties":{"a":{}},"anyOf":[{"properties":{"b":{"type":"string"}}}]}`, "b", PathInput},
		"by reference":                            {`{"properties":{"g":{"$ref":"#/definitions/g"}},"definitions":{"g":{"type":"object","properties":{"a":{"type":"string"}},"additionalProperties":true}}}`, "g.b", PathAllowed},
		"no inputs at all":                        {`{}`, "a.b", PathAllowed},
		"a key with a dot is another":             {`{"properties":{"a.b":{"type":"string"}}}`, "a.b", PathUndeclared},
	} {
		t.Run(rule, func(t *testing.T) {
			for how, read := range map[string]func([]byte) (*Schema, error){"Parse": Parse, "Describe": Describe} {
				s, err := read([]byte(tc.schema))
				if err != nil {
					t.Fatal(err)
				}
				if got := s.PathKind(strings.Split(tc.path, ".")); got != tc.want {
					t.Errorf("%s: got %d, want %d", how, got, tc.want)
				}
			}
		})
	}
	if (*Schema)(nil).PathKind([]string{"a"}) != PathAllowed {
		t.Error("no schema forbids something")
	}
}
