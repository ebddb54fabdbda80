package lint

import (
	"cmp"
	"fmt"

	"zaentrum.io/zae/internal/lazy"
	"zaentrum.io/zae/internal/manifest"
)

// check returns the broken references among objects. Findings quote a name only if isLiteral accepts it, because any
// other name may come from a value.
func checkRefs(set manifest.Set, platform map[string]any, primary string, isLiteral func(string) bool) []Finding {
	r := newRendered(set, platform)
	r.isLiteral = isLiteral
	for _, w := range r.pods {
		c := &referring{r, w}
		c.keyReferences()
		c.pullSecrets()
		c.mounts()
		c.variables()
		c.probePorts()
		c.claimReferences()
	}
	for _, s := range r.services {
		r.serviceTargets(s, primary)
	}
	r.sharedClaims()
	return r.findings
}

// podChecker checks the references of one workload.
type referring struct {
	*rendered
	workload
}

func (c *referring) tell(rule string, at spot, format string, args ...any) {
	c.refers(rule, "", c.Object, at, format, args...)
}

// addWithSeverity overrides the rule's default severity.
func (c *referring) severe(rule string, at spot, severity Severity, format string, args ...any) {
	c.refers(rule, severity, c.Object, at, format, args...)
}

func (r *rendered) refers(rule string, severity Severity, o manifest.Object, at spot, format string, args ...any) {
	rl, _ := RuleByID(rule)
	r.findings = append(r.findings, Finding{
		Rule: rule, Severity: cmp.Or(severity, rl.Severity), File: o.Source,
		Object: o.ID().String(), Path: at.path, Message: fmt.Sprintf(format, args...),
	})
}

// printable returns name if it is safe to print, and the fallback otherwise.
func (r *rendered) written(name, otherwise string) string {
	if name == "" || !r.isLiteral(name) {
		return otherwise
	}
	return name
}

// elideSentinels hides sample values, which mean nothing to the user.
func unmade(text string) string { return madeUp().ReplaceAllString(text, "…") }

// sentinelPattern matches a sentinel in any letter case.
var madeUp = lazy.Regexp(`(?i)zs[0-9a-f]{8,16}(?:qx)?`)

// checkKeys reports Secret and ConfigMap keys that are referenced but do not exist.
func (c *referring) keyReferences() {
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

func (c *referring) keyReference(kind string, ref spot) {
	if ref.raw != nil && ref.at("optional").raw != true {
		c.key(kind, ref.at("name").text(), ref.at("key"))
	}
}

func (c *referring) itemKeys(kind string, source spot, name string) {
	if source.at("optional").raw == true {
		return
	}
	for _, item := range source.at("items").items() {
		c.key(kind, source.at(name).text(), item.at("key"))
	}
}

// checkKey skips objects that the chart does not render; the guardrails cover those.
func (c *referring) key(kind, name string, key spot) {
	keys, known := c.keys[kind+"/"+name]
	if !known || keys[key.text()] || key.text() == "" {
		return
	}
	owner := kind + "/" + name
	if c.handed[kind+"/"+name] {
		owner = "the platform's events TLS Secret"
	}
	c.tell("missing-key", key, "%s has no key %s", owner, c.written(key.text(), "with this name"))
}

// checkPullSecrets reports image pull Secrets of the wrong type.
func (c *referring) pullSecrets() {
	for _, e := range c.pod.at("imagePullSecrets").items() {
		name := e.at("name")
		secret, own := c.secrets[name.text()]
		if own && secret.at("type").text() != "kubernetes.io/dockerconfigjson" {
			c.tell("pull-secret-type", name, "Secret/%s is ignored because its type is not kubernetes.io/dockerconfigjson", name.text())
		}
	}
}
