package valueflags

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// secretFiles reads the files of --secret-values: secret inputs by path, as a tree, with dotted paths as keys, or both.
// owner is which flag gives a path; it is added to.
func secretFiles(ctx context.Context, a *cmdutil.App, names []string, owner map[string]string) (map[string]string, error) {
	out := map[string]string{}
	for _, name := range names {
		text, err := a.ReadSecret(ctx, name, "secret values")
		tree, err := decodeValues("secret values file", name, text, err)
		if err != nil {
			return nil, err
		}
		if err := takeSecrets(a, tree, nil, shownName(name), owner, out); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// takeSecrets takes the texts of a tree. What is no text is refused: a number is not what was written any more once it
// is read as one.
func takeSecrets(a *cmdutil.App, tree map[string]any, at []string, name string, owner, into map[string]string) error {
	bad := func(path, format string, args ...any) *fault.Fault {
		return fault.New(fault.Usage, "the secret values file %s: %s %s; %s", ui.Printable(name), path, fmt.Sprintf(format, args...), NothingSent)
	}
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		path := append(slices.Clone(at), key)
		dotted := values.JoinPath(path)
		if _, err := inputPath("the secret values file "+ui.Printable(name), dotted); err != nil {
			return err
		}
		switch v := tree[key].(type) {
		case map[string]any:
			if err := takeSecrets(a, v, path, name, owner, into); err != nil {
				return err
			}
		case string:
			if v == "" {
				return bad(dotted, "is empty").WithHint("leave it out; to clear one that is set: --clear-secret %s", dotted)
			}
			if _, twice := into[dotted]; twice {
				return bad(dotted, "is given twice").WithHint("give it once")
			}
			if flag, taken := owner[dotted]; taken {
				return bad(dotted, "is given by %s, too", flag).WithHint("give it once")
			}
			a.Err.Redactor.Add(v)
			into[dotted] = v
		default:
			return bad(dotted, "is no text").WithHint("write it in quotes")
		}
	}
	return nil
}
