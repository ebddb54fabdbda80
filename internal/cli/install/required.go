package install

import (
	"context"
	"errors"
	"strings"

	"zaentrum.io/zae/deploy"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/prompt"
)

// askRequired prompts on a terminal for the required values that neither the flags nor tree provide.
func (o *installOptions) askRequired(ctx context.Context, a *cmdutil.App, tree map[string]any) error {
	if !a.Interactive() {
		return nil
	}
	isURL := func(text string) error {
		if !strings.HasPrefix(text, "https://") && !strings.HasPrefix(text, "http://") {
			return errors.New("must start with https://")
		}
		return nil
	}
	needsURLs := field(tree, "api.enabled") != false
	for _, required := range []struct {
		key      string
		needed   bool
		answer   *string
		question prompt.Question
	}{
		{"image", o.image == "" && deploy.Image == "", &o.push.registry, prompt.Question{Label: "--push-image", Help: "The registry for zae's image, such as registry.example.org/tools"}},
		{"url", needsURLs, &a.Flags.URL, prompt.Question{Label: "--url", Help: "The public URL, such as https://zae.example.org", Validate: isURL}},
		{"issuer", needsURLs, &o.issuer, prompt.Question{Label: "--issuer", Help: "The OpenID issuer, such as https://id.example.org", Validate: isURL}},
	} {
		if set, _ := tree[required.key].(string); set != "" || *required.answer != "" || !required.needed {
			continue
		}
		answer, err := a.Prompter().Text(ctx, required.question)
		if err != nil {
			return err
		}
		*required.answer = strings.TrimSpace(answer)
	}
	return nil
}
