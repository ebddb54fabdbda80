package random

import (
	"context"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

const (
	maxUnkept = 20
	// clockShift changes every part of a formatted time.
	clockShift = 400*24*time.Hour + time.Hour + time.Minute + time.Second
)

var valuesReference = lazy.Regexp(`\.Values((?:\.\w+)+)`)

// Unkept is a field that differs between renders, because it depends on the clock or on a random call inside tpl, or
// because its Secret has a random name. Secret is empty in the last case.
type Unkept struct {
	Field
	// Input is the path of the value that probably sets the field, or "".
	Input string
}

func (u Unkept) String() string {
	subject := u.Field.String()
	if u.Secret == "" {
		subject = display.Name(u.Key) + " in a Secret with a random name"
	}
	remedy := "the chart must take it from a generated input"
	if u.Input != "" {
		remedy = "declare " + u.Input + " as a generated input, or set it with --set-secret"
	}
	return subject + " cannot be kept, and is replaced every few minutes; " + remedy
}

// FindUnkept compares the results of Render and Repeat.
func (k *Keeper) FindUnkept(ctx context.Context, objects, again manifest.Set) (unkept []Unkept) {
	fields := Fields(objects)
	later := &rendering{fields: Fields(again)}
	if k.readsClock && len(fields) > 0 {
		if shifted, errs := k.run(ctx, &render.Tape{Replay: k.kept, Now: k.Now.Add(clockShift)}); len(errs) == 0 {
			later = shifted
		}
	}
	for _, field := range sortedFields(fields) {
		value, hasFixedName := later.fields[field]
		onlyRenamed := !hasFixedName && later.contains(fields[field])
		if onlyRenamed || isReordered(fields[field], value) {
			continue
		}
		if len(unkept) == maxUnkept {
			break // the others remain among the render's warnings
		}
		found := Unkept{Field: field, Input: k.inputOf(objects, field)}
		if !hasFixedName {
			found.Secret = ""
		}
		unkept = append(unkept, found)
	}
	return unkept
}

// isReordered reports whether two values have the same words, as when a template ranges over the result of values.
func isReordered(a, b string) bool {
	words := func(text string) []string { return slices.Sorted(slices.Values(wordPattern().FindAllString(text, -1))) }
	return a == b || (len(words(a)) > 1 && slices.Equal(words(a), words(b)))
}

// inputOf returns the value that the field's template reads on the field's line, or else one with the field's name.
func (k *Keeper) inputOf(objects manifest.Set, field Field) string {
	i := slices.IndexFunc(objects, func(o manifest.Object) bool { return o.ID().Kind == "Secret" && o.ID().Name == field.Secret })
	for _, source := range render.Sources(k.Input.Chart) {
		if source.File != objects[i].Source {
			continue
		}
		for line := range strings.Lines(source.Text) {
			_, definition, _ := strings.Cut(line, field.Key+":")
			if match := valuesReference().FindStringSubmatch(definition); match != nil {
				return strings.TrimPrefix(values.JoinPath(source.Values)+match[1], ".")
			}
		}
	}
	simplify := func(name string) string { return strings.ToLower(strings.NewReplacer("_", "", "-", "").Replace(name)) }
	named := slices.DeleteFunc(values.LeafPaths(render.Defaults(k.Input.Chart)), func(path []string) bool {
		return simplify(path[len(path)-1]) != simplify(field.Key)
	})
	if len(named) != 1 {
		return ""
	}
	return values.JoinPath(named[0])
}
