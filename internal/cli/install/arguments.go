package install

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/cli/serve"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// checkArguments runs each server's own checks on the arguments of its Deployment. With Recreate, the working pod is
// deleted before the new one starts, so an invalid argument would take the API down.
func checkArguments(ctx context.Context, objects manifest.Set, tree map[string]any) error {
	for _, o := range objects {
		if serverArgs(o.Tree) == nil {
			continue
		}
		args, env := commandLine(o)
		err := serve.CheckArgs(ctx, args, env)
		if err == nil {
			continue
		}
		f := fault.From(err)
		if slices.Contains(f.Fields, "addonBackups") { // these flags are checked together, and the error names the value
			return fault.New(fault.Invalid, "%s", err)
		}
		message := fmt.Sprintf("%s would not start: %s", o.ID().Name, err)
		// The argument at fault is the first one that causes this error.
		for i := 1; i < len(args); i++ {
			if partial := serve.CheckArgs(ctx, args[:i+1], env); partial != nil && partial.Error() == err.Error() {
				message = fmt.Sprintf("invalid %s: %s", valuePath(tree, strings.TrimPrefix(o.ID().Name, "zae-"), args[i]), message)
				break
			}
		}
		return fault.New(fault.Invalid, "%s", message).WithHint("%s", f.Hint)
	}
	return nil
}

// commandLine returns a Deployment's arguments with their variables expanded, and its environment. It omits arguments
// that depend on a variable whose value is known only in the pod.
func commandLine(deployment manifest.Object) (args []string, env map[string]string) {
	container := object.Items(values.Lookup(deployment.Tree, "spec.template.spec.containers"))[0]
	env = map[string]string{"POD_NAMESPACE": deployment.QualifiedID().Namespace}
	for _, variable := range object.Items(container["env"]) {
		if value, ok := variable["value"].(string); ok {
			env[fmt.Sprint(variable["name"])] = value
		}
	}
	for _, arg := range serverArgs(deployment.Tree) {
		for name, value := range env {
			arg = strings.ReplaceAll(arg, "$("+name+")", value)
		}
		switch {
		case !strings.Contains(arg, "$("):
			args = append(args, arg)
		case !strings.HasPrefix(arg, "-"): // the value of the previous flag
			args = args[:len(args)-1]
		}
	}
	return args, env
}

// valueByFlag lists the values whose names differ from their flags. The others are under signIn.
var valueByFlag = map[string]string{
	"--update-interval":     "catalog.updateInterval",
	"--public-origin":       "url",
	"--issuer":              "issuer",
	"--apps-url":            "apps.domain",
	"--sign-in-lifetime":    "apps.signInLifetime",
	"--password-lifetime":   "apps.passwordLifetime",
	"--session-lifetime":    "apps.sessionLifetime",
	"--trusted-proxy":       "api.trustedProxies",
	"--fetch-proxy":         "fetchProxy.url",
	"--backup-max-downtime": "addonBackups.maxDowntime",
	"--dex":                 "dex.enabled",
}

// valuePath returns the path of the value that produced an argument, or else the flag.
func valuePath(tree map[string]any, component, arg string) string {
	for _, path := range []string{component + ".extraArgs", "extraArgs"} {
		list, _ := values.Lookup(tree, path).([]any)
		if i := slices.Index(list, any(arg)); i >= 0 {
			return fmt.Sprintf("%s[%d]", path, i)
		}
	}
	for i, source := range slices.Backward(object.Items(values.Lookup(tree, "catalog.sources"))) {
		if arg == fmt.Sprintf("--catalog-source=%v=%v", source["name"], source["url"]) {
			return fmt.Sprintf("catalog.sources[%d]", i)
		}
	}
	flag, _, _ := strings.Cut(arg, "=")
	for key := range object.Map(tree["signIn"]) {
		if strings.EqualFold(key, strings.ReplaceAll(flag, "-", "")) {
			return "signIn." + key
		}
	}
	if path, ok := valueByFlag[flag]; ok {
		return path
	}
	return flag
}
