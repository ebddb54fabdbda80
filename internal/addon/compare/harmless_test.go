package compare_test

import (
	"encoding/base64"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/addon/compare"
)

// Each harmless change is followed by those that almost qualify.
func TestVersions_WhatFollowsTheVersion(t *testing.T) {
	t.Parallel()
	const harmless, held = compare.VersionLabel, compare.FieldChanged
	app := func(fields string) string {
		return workload("Deployment", "web", "containers: [{name: app, "+fields+"}]")
	}
	metadata := func(fields string) string { return "{kind: ConfigMap, metadata: {name: a, " + fields + "}}," }
	service := func(spec string) string { return "{kind: Service, metadata: {name: a}, spec: {" + spec + "}}," }
	job := func(name string) string { return workload("Job", name, "") }
	labeledJob := func(name, label string) string {
		return "{kind: Job, metadata: {name: " + name + ", labels: {job: " + label + "}}}"
	}
	label := metadata("labels: {release: <version>}")
	const variable = "env: [{name: APP_VERSION, value: <version>}]"
	// Without after, both versions have the same template.
	for name, tc := range map[string]struct{ before, after, want string }{
		"a label":                         {before: label, want: harmless},
		"a label with the chart's name":   {before: metadata("labels: {release: notes-v<version>}"), want: harmless},
		"a label with the appVersion":     {metadata("labels: {release: 7.0_a}"), metadata("labels: {release: 7.1_a}"), harmless},
		"a label that had another value":  {metadata("labels: {release: stable}"), label, held},
		"a label that gets another value": {label, metadata("labels: {release: stable}"), held},
		"a selected label":                {before: label + service("selector: {release: a}"), want: held},
		"another selected label":          {before: label + service("selector: {app: a}"), want: harmless},
		"a label in an expression":        {before: label + service("labelSelector: {matchExpressions: [{key: release}]}"), want: held},
		"a label that a container reads":  {before: label + app(`env: [{name: A, valueFrom: {fieldRef: {fieldPath: "metadata.labels['release']"}}}]`), want: held},
		"an annotation that a container reads": {
			before: metadata("annotations: {release: <version>}") + app(`env: [{name: A, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['release']"}}}]`),
			want:   held,
		},

		"a variable":                         {before: app(variable), want: harmless},
		"a variable with another name":       {before: app("env: [{name: DATA_DIR, value: <version>}]"), want: held},
		"a variable with another value":      {app(variable), app("env: [{name: APP_VERSION, value: next}]"), held},
		"a variable that Kubernetes expands": {before: app(variable + `, args: ["/data/$(APP_VERSION)"]`), want: held},
		"a variable that a shell expands":    {before: app(variable + `, args: ["/data/$APP_VERSION"]`), want: held},
		"a variable in braces":               {before: app(variable + `, args: ["/data/${APP_VERSION}"]`), want: held},

		"a flag":                         {before: app("args: [--version=<version>]"), want: harmless},
		"a flag with one dash":           {before: app("args: [-version=<version>]"), want: harmless},
		"another flag":                   {before: app("args: [--dir=<version>]"), want: held},
		"a flag that is replaced":        {app("args: [--version=<version>]"), app("args: [<version>]"), held},
		"a flag that had another value":  {app("args: [--version=next]"), app("args: [--version=<version>]"), held},
		"a flag that gets another value": {app("args: [--version=<version>]"), app("args: [--version=next]"), held},
		"a flag in the command":          {before: app("command: [--version=<version>]"), want: held},

		"a checksum":                {metadata("annotations: {checksum/config: 0123abcd}"), metadata("annotations: {checksum/config: 4567cdef}"), compare.ChecksumAnnotation},
		"a checksum that is a word": {metadata("annotations: {checksum/config: 0123abcd}"), metadata("annotations: {checksum/config: disabled}"), held},
		"a hash under another key":  {metadata("annotations: {volume: 0123abcd}"), metadata("annotations: {volume: 4567cdef}"), held},

		"a Job's name":                   {before: job("migrate-<version>"), want: compare.JobRenamed},
		"a hash in a Job's name":         {job("migrate-3fa9"), job("migrate-77c0"), compare.JobRenamed},
		"a label with a Job's name":      {before: labeledJob("migrate-<version>", "migrate-<version>"), want: "job-renamed job-renamed"},
		"a label that gets a Job's name": {labeledJob("migrate-1", "other"), labeledJob("migrate-2", "migrate-2"), "field-changed job-renamed"},
		"a label that had a Job's name":  {labeledJob("migrate-1", "migrate-1"), labeledJob("migrate-2", "other"), "field-changed job-renamed"},
		"a Job's name in an argument":    {before: workload("Job", "migrate-<version>", "containers: [{name: a, args: [migrate-<version>]}]"), want: "field-changed job-renamed"},
		"a Job with another purpose":     {job("migrate-1"), job("purge-2"), "object-removed object-added"},
		"a second Job":                   {job("migrate-1"), job("migrate-1") + job("migrate-2"), compare.ObjectAdded},
		"a Deployment in place of a Job": {job("migrate-1"), workload("Deployment", "migrate-2", ""), "object-removed object-added"},
		"a Job in place of a Deployment": {workload("Deployment", "migrate-1", ""), job("migrate-2"), "object-removed object-added"},
	} {
		if tc.after == "" {
			tc.after = tc.before
		}
		before, after := rendered(t, "1.0.0", tc.before), rendered(t, "1.0.1", tc.after)
		before.Chart.AppVersion = "v7.0+a"
		after.Chart.AppVersion = "v7.1+a"
		if got := findingIDs(before, after); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestVersions_GeneratedValues(t *testing.T) {
	t.Parallel()
	const (
		generated = `{"type": "string", "x-zaentrum-generate": "random-hex-32"}`
		password  = `"password": ` + generated
		session   = `"session": ` + generated

		harmless = compare.GeneratedAdded
	)
	object := func(kind, name, fields string) string {
		return "{kind: " + kind + ", metadata: {name: " + name + "}, " + fields + "},"
	}
	main := func(keys string) string {
		return object("Secret", "main", "stringData: {PASSWORD: old-value, "+keys+"}")
	}
	added := func(fields string) string { return main("") + object("Secret", "added", fields) }
	app := func(env string) string {
		return workload("Deployment", "web", "containers: [{name: app, env: ["+env+"]}]")
	}
	reads := func(variable, secret, key string) string {
		return app("{name: " + variable + ", valueFrom: {secretKeyRef: {name: " + secret + ", key: " + key + "}}}")
	}
	encoded := base64.StdEncoding.EncodeToString([]byte("new-value"))

	// The new version adds the generated input session. want lists the IDs of the findings about objects.
	for name, tc := range map[string]struct{ after, want string }{
		"a key with the new value":       {main("SESSION: new-value") + app(""), harmless},
		"a key with an existing value":   {main("COPY: old-value") + app(""), compare.FieldChanged},
		"a key with a fixed value":       {main("SESSION: fixed") + app(""), compare.FieldChanged},
		"an empty key":                   {main(`SESSION: ""`) + app(""), compare.FieldChanged},
		"a key that takes the new value": {object("Secret", "main", "stringData: {PASSWORD: new-value}") + app(""), compare.FieldChanged},
		"an encoded key":                 {object("Secret", "main", "stringData: {PASSWORD: old-value}, data: {SESSION: "+encoded+"}") + app(""), harmless},
		"a key that shadows another":     {object("Secret", "main", "stringData: {PASSWORD: old-value}, data: {PASSWORD: "+encoded+"}") + app(""), compare.FieldChanged},
		"another field of a Secret":      {object("Secret", "main", "stringData: {PASSWORD: old-value}, future: new-value") + app(""), compare.FieldChanged},

		"a Secret with the new value":     {added("stringData: {SESSION: new-value}") + app(""), harmless},
		"an opaque Secret":                {added("type: Opaque, data: {SESSION: "+encoded+"}") + app(""), harmless},
		"a Secret with an existing value": {added("stringData: {COPY: old-value}") + app(""), compare.ObjectAdded},
		"a Secret with an existing key":   {added("stringData: {PASSWORD: new-value}") + app(""), compare.ObjectAdded},
		"a Secret with another value too": {added("stringData: {SESSION: new-value, MODE: open}") + app(""), compare.ObjectAdded},
		"a Secret of another type":        {added("type: kubernetes.io/tls, stringData: {SESSION: new-value}") + app(""), compare.ObjectAdded},
		"an empty Secret":                 {added("") + app(""), compare.ObjectAdded},
		"an annotated Secret":             {main("") + object("Secret", "added, annotations: {a: b}", "stringData: {SESSION: new-value}") + app(""), compare.ObjectAdded},
		"a ConfigMap with the new value":  {main("") + object("ConfigMap", "added", "data: {SESSION: new-value}") + app(""), compare.ObjectAdded},

		"a variable with the new value":     {main("SESSION: new-value") + reads("S", "main", "SESSION"), harmless + " " + harmless},
		"a variable with an existing value": {main("") + reads("S", "main", "PASSWORD"), compare.FieldChanged},
		"a variable from another Secret":    {main("SESSION: new-value") + reads("S", "other", "SESSION"), compare.FieldChanged + " " + harmless},
		"a variable that shadows a key":     {main("SESSION: new-value") + reads("PASSWORD", "main", "SESSION"), compare.FieldChanged + " " + harmless},
		"a variable whose Secret is a ConfigMap": {
			main("") + object("ConfigMap", "added", "data: {SESSION: new-value}") + reads("S", "added", "SESSION"),
			compare.ObjectAdded + " " + compare.FieldChanged,
		},
	} {
		before, after := rendered(t, "1.0.0", main("")+app("")), rendered(t, "1.0.1", tc.after)
		declare(t, before, chartInputs{properties: password}, "")
		declare(t, after, chartInputs{properties: password + ", " + session}, "")
		before.Generated = map[string]string{"password": "old-value"}
		after.Generated = map[string]string{"password": "old-value", "session": "new-value"}

		var ids []string
		for _, f := range compare.Versions(before, after) {
			if f.Object != compare.Chart {
				ids = append(ids, f.ID)
			}
		}
		if got := strings.Join(ids, " "); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
