package valuecheck

import (
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// Separated is a document whose secrets are set apart from its plain values.
type Separated struct {
	Plain map[string]any
	// Secrets has the text of each secret, by its dotted path.
	Secrets map[string]string
	// Suspected are the paths of the values in Plain that look like secrets, but cannot become secret inputs.
	Suspected []string
	// Problems are the secrets of the chart that cannot become secret inputs. Plain still has them.
	Problems []Problem
}

// SeparateSecrets takes the secrets out of Values: those that the chart declares, and those at the paths of Secrets and
// StoredSecrets. guesses is a tree like Values with true for each value that looks like a secret. A guess counts only if
// the chart does not declare that value as an input.
func (in Input) SeparateSecrets(schema *inputs.Schema, guesses map[string]any) Separated {
	out := Separated{Plain: values.CloneTree(in.Values), Secrets: map[string]string{}}
	fromSecret := map[string]bool{}
	for _, path := range in.StoredSecrets {
		fromSecret[path] = true
	}
	for _, path := range in.Secrets {
		fromSecret[values.JoinPath(path)] = true
	}

	mapScalars(scalar{value: in.Values, written: in.Written}, func(s scalar) any {
		if s.value == nil || s.value == "" {
			return nil
		}
		path, isAddressable := s.secretPath()
		input, isDeclared := schema.Input(path)
		isKnown := isAddressable && (input.Secret || fromSecret[path])
		isGuessed := s.path.In(guesses) == true && (!isAddressable || !isDeclared)
		_, isText := s.value.(string) // as a secret input, a number would change its type

		if isKnown || (isGuessed && isAddressable && isText) {
			out.Secrets[path] = s.text()
			values.Delete(out.Plain, s.path.Keys())
		} else if isGuessed {
			out.Suspected = append(out.Suspected, s.path.String())
		}
		return nil
	})

	withoutPlaceholders := values.CloneTree(out.Plain)
	dropEmptySecrets(withoutPlaceholders, nil, schema)
	for _, path := range schema.PlainSecrets(withoutPlaceholders) {
		out.Problems = append(out.Problems, Problem{
			Message: path + " is a secret and cannot be set as a plain value",
			Hint:    "remove it: the chart declares it in a form that a secret input cannot have",
		})
	}
	return out
}

// secretPath returns the scalar's dotted path, and whether a secret input can have that path.
func (s scalar) secretPath() (path string, isAddressable bool) {
	keys := s.path.Keys()
	path = values.JoinPath(keys)
	inList := len(keys) < len(s.path)
	isAmbiguous := slices.ContainsFunc(keys, func(key string) bool { return key == "" || strings.Contains(key, ".") })
	return path, !inList && !isAmbiguous && inputs.IsSecretKey(path)
}

// text returns the scalar as it was written, without quotes.
func (s scalar) text() string {
	if text, isUnquoted := s.written.(string); isUnquoted {
		return text
	}
	if printed, isNumber := s.printedNumber(); isNumber {
		return printed
	}
	return fmt.Sprint(s.value)
}
