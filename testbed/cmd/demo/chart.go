package main

import (
	"regexp"
	"strings"
)

// referenceLine matches the result of zae addon push -o name among its messages.
var referenceLine = regexp.MustCompile(`(?m)^oci://\S+$`)

// installChart pushes the user's chart, installs it, waits until it is Ready and returns the addon's name.
func (d *demo) installChart(path, valuesFile string) string {
	if d.err != nil {
		return ""
	}
	title("Install your chart")
	registry := d.stack.Bed.Registry
	repository := "oci://" + registry + "/yours"
	ref := referenceLine.FindString(d.zae("addon", "push", path, repository, "--allow-loopback-registry", registry, "-o", "name"))
	name, _, _ := strings.Cut(strings.TrimPrefix(ref, repository+"/"), ":")
	args := []string{"addon", "add", ref, "--name", name, "--yes"}
	if valuesFile != "" {
		args = append(args, "--values", valuesFile)
	}
	d.zae(args...)
	// zae's --wait also waits for registration, which needs a real pod.
	d.kubectl("wait", "zaddon/"+name, "--for=condition=Ready", "--timeout=2m")
	d.zae("addon", "status", name)
	return name
}
