// Package refs checks references between rendered objects: keys, volumes, ports, variables and PVCs. A broken
// reference passes the guardrails but leaves a pod unstartable or unreachable.
package refs

import (
	"cmp"
	"fmt"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
)

// Check returns the broken references among objects. Findings quote a name only if isLiteral accepts it, because any
// other name may come from a value. They also quote a variable that is in defaults, the text of the chart's values.yaml.
func Check(set manifest.Set, platform map[string]any, primary string, isLiteral func(string) bool, defaults string) []report.Finding {
	r := newObjectIndex(set, platform)
	r.isLiteral = isLiteral
	r.defaults = defaults
	for _, w := range r.pods {
		c := &podChecker{r, w}
		c.checkKeys()
		c.checkPullSecrets()
		c.checkMounts()
		c.checkVariables()
		c.checkProbePorts()
		c.checkPVCs()
	}
	for _, s := range r.services {
		r.checkService(s, primary)
	}
	r.checkSharedPVCs()
	return r.findings
}

// podChecker checks the references of one workload.
type podChecker struct {
	*objectIndex
	workload
}

func (c *podChecker) add(rule string, at node, format string, args ...any) {
	c.addFinding(rule, "", c.Object, at, format, args...)
}

// addWithSeverity overrides the rule's default severity.
func (c *podChecker) addWithSeverity(rule string, at node, severity rules.Severity, format string, args ...any) {
	c.addFinding(rule, severity, c.Object, at, format, args...)
}

func (r *objectIndex) addFinding(rule string, severity rules.Severity, o manifest.Object, at node, format string, args ...any) {
	rl, _ := rules.RuleByID(rule)
	r.findings = append(r.findings, report.Finding{
		Rule:     rule,
		Severity: cmp.Or(severity, rl.Severity),
		File:     o.Source,
		Object:   o.ID().String(),
		Path:     at.path,
		Message:  fmt.Sprintf(format, args...),
	})
}

// printable returns name if it is safe to print, and the fallback otherwise.
func (r *objectIndex) printable(name, fallback string) string {
	if name == "" || !r.isLiteral(name) {
		return fallback
	}
	return name
}

// checkKeys reports Secret and ConfigMap keys that are referenced but do not exist.
func (c *podChecker) checkKeys() {
	for _, container := range c.containers() {
		for _, e := range container.at("env").items() {
			c.keyReference("Secret", e.at("valueFrom", "secretKeyRef"))
			c.keyReference("ConfigMap", e.at("valueFrom", "configMapKeyRef"))
		}
	}
	for _, v := range c.pod.at("volumes").items() {
		c.itemKeys("Secret", v.at("secret"), "secretName")
		c.itemKeys("ConfigMap", v.at("configMap"), "name")
		for _, p := range v.at("projected", "sources").items() {
			c.itemKeys("Secret", p.at("secret"), "name")
			c.itemKeys("ConfigMap", p.at("configMap"), "name")
		}
	}
}

func (c *podChecker) keyReference(kind string, ref node) {
	if ref.raw != nil && ref.at("optional").raw != true {
		c.checkKey(kind, ref.at("name").text(), ref.at("key"))
	}
}

func (c *podChecker) itemKeys(kind string, source node, name string) {
	if source.at("optional").raw == true {
		return
	}
	for _, item := range source.at("items").items() {
		c.checkKey(kind, source.at(name).text(), item.at("key"))
	}
}

// checkKey skips objects that the chart does not render; the guardrails cover those.
func (c *podChecker) checkKey(kind, name string, key node) {
	keys, known := c.keys[kind+"/"+name]
	if !known || keys[key.text()] || key.text() == "" {
		return
	}
	owner := kind + "/" + name
	if c.fromPlatform[kind+"/"+name] {
		owner = "the platform's events TLS Secret"
	}
	c.add("missing-key", key, "%s has no key %s", owner, c.printable(key.text(), "with this name"))
}

// checkPullSecrets reports image pull Secrets of the wrong type.
func (c *podChecker) checkPullSecrets() {
	for _, e := range c.pod.at("imagePullSecrets").items() {
		name := e.at("name")
		secret, own := c.secrets[name.text()]
		if own && secret.at("type").text() != "kubernetes.io/dockerconfigjson" {
			c.add("pull-secret-type", name, "Secret/%s is ignored because its type is not kubernetes.io/dockerconfigjson", name.text())
		}
	}
}
