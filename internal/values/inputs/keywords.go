package inputs

import (
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
)

// Keywords lists the schema keywords to which zae gives a meaning of its own.
var Keywords = []string{"writeOnly", GenerateKeyword, ServiceKeyword, PostgresKeyword}

const keywordPrefix = "x-zaentrum-"

// standardKeywords are the keywords of JSON Schema that affect inputs or their validation.
var standardKeywords = strings.Fields(`$ref type enum const default required properties patternProperties additionalProperties
	propertyNames minProperties maxProperties dependencies dependentRequired dependentSchemas items prefixItems additionalItems contains
	minItems maxItems uniqueItems pattern format minLength maxLength minimum maximum exclusiveMinimum exclusiveMaximum multipleOf
	allOf anyOf oneOf not if then else`)

// misspelling describes a key of a schema that resembles a keyword but is not one. It returns "" for other tools' keys.
func misspelling(key string) string {
	if slices.Contains(Keywords, key) || slices.Contains(standardKeywords, key) || key == subchartsKeyword {
		return ""
	}
	nearest := display.Nearest(key, Keywords)
	if i := slices.IndexFunc(standardKeywords, func(keyword string) bool { return strings.EqualFold(keyword, key) }); i >= 0 {
		nearest = standardKeywords[i]
	}
	const problem = "is unknown and has no effect"
	switch {
	case nearest != "":
		return problem + "; did you mean " + nearest + "?"
	case strings.HasPrefix(key, keywordPrefix):
		return problem
	}
	return ""
}
