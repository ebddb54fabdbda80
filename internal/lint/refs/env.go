package refs

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/lint/rules"
)

// checkVariables reports $(NAME) references that Kubernetes cannot expand.
func (c *podChecker) checkVariables() {
	for _, container := range c.containers() {
		env := container.at("env").items()
		all, known := c.envFromNames(container)
		if !known {
			continue
		}

		before := maps.Clone(all)
		for _, e := range env {
			all[e.at("name").text()] = true
		}

		for _, e := range env {
			for _, name := range variablesIn(e.at("value").text()) {
				if !before[name] && (all[name] || !c.isServiceLink(name)) {
					c.addMissingVariable(e.at("value"), name, rules.Warning, "is not defined earlier and will not be expanded")
				}
			}
			before[e.at("name").text()] = true
		}

		for _, part := range slices.Concat(container.at("command").items(), container.at("args").items()) {
			for _, name := range variablesIn(part.text()) {
				// In a shell script, $(...) is command substitution.
				if !all[name] && !c.isServiceLink(name) && !strings.ContainsAny(part.text(), " \n\t;") {
					c.addMissingVariable(part, name, rules.Warning, "is not defined and will not be expanded")
				}
			}
		}

		for _, m := range container.at("volumeMounts").items() {
			for _, name := range variablesIn(m.at("subPathExpr").text()) {
				if !all[name] {
					c.addMissingVariable(m.at("subPathExpr"), name, rules.Error, "is not defined, so the container cannot start")
				}
			}
		}
	}
}

// addMissingVariable names a variable from the defaults in the fix, because the message is part of the fingerprint.
func (c *podChecker) addMissingVariable(at node, name string, severity rules.Severity, problem string) {
	c.addWithSeverity("missing-variable", at, severity, "refers to %s, which %s", c.printable(name, "a variable"), problem)
	if !c.isLiteral(name) && strings.Contains(c.defaults, "$("+name+")") {
		c.findings[len(c.findings)-1].Fix = fmt.Sprintf("Define %s earlier in env, or write $$(%[1]s) in values.yaml for the literal text.", name)
	}
}

// envFromNames returns the variables set by envFrom. known is false if a source is not part of the chart.
func (c *podChecker) envFromNames(container node) (names map[string]bool, known bool) {
	names = map[string]bool{}
	for _, from := range container.at("envFrom").items() {
		for kind, ref := range map[string]node{"Secret": from.at("secretRef"), "ConfigMap": from.at("configMapRef")} {
			if ref.raw == nil {
				continue
			}
			keys, rendered := c.keys[kind+"/"+ref.at("name").text()]
			if !rendered {
				return nil, false
			}
			for key := range keys {
				names[from.at("prefix").text()+key] = true
			}
		}
	}
	return names, true
}

// variablesIn returns the uppercase names referenced as $(NAME). $$ is an escaped dollar sign.
func variablesIn(text string) []string {
	var out []string
	for {
		i := strings.IndexByte(text, '$')
		if i < 0 || i+1 == len(text) {
			return out
		}
		text = text[i+1:]
		switch text[0] {
		case '$':
			text = text[1:]
		case '(':
			name, rest, closed := strings.Cut(text[1:], ")")
			if !closed {
				return out
			}
			if name != "" && strings.Trim(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") == "" {
				out = append(out, name)
			}
			text = rest
		}
	}
}

// isServiceLink reports whether the kubelet may set the variable for a Service.
func (c *podChecker) isServiceLink(name string) bool {
	if c.pod.at("enableServiceLinks").raw == false {
		return strings.HasPrefix(name, "KUBERNETES_")
	}
	for _, part := range []string{"_SERVICE_HOST", "_SERVICE_PORT", "_PORT"} {
		if before, after, found := strings.Cut(name, part); found && before != "" && (after == "" || after[0] == '_') {
			return true
		}
	}
	return false
}
