package oidcprovider

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"zaentrum.io/zae/testbed"
)

// Password is what SignIn enters in password fields.
const Password = "password"

var (
	formPattern  = regexp.MustCompile(`(?s)<form([^>]*)>(.*?)</form>`)
	inputPattern = regexp.MustCompile(`<input[^>]*>`)
)

// SignIn opens an authorization or device verification URL and submits the first form of each page as user, until a page
// has none. It works with any provider whose pages need no script. transport may be nil.
func SignIn(ctx context.Context, transport http.RoundTripper, address, user string) error {
	return SignInWithPassword(ctx, transport, address, user, Password)
}

// SignInWithPassword is SignIn with another password.
func SignInWithPassword(ctx context.Context, transport http.RoundTripper, address, user, password string) error {
	const maxPages = 8
	jar, _ := cookiejar.New(nil) // cannot fail without options
	client := &http.Client{Transport: transport, Jar: jar}
	method, fields := http.MethodGet, url.Values{}
	for range maxPages {
		req, err := http.NewRequestWithContext(ctx, method, address, strings.NewReader(fields.Encode()))
		if err != nil {
			return err
		}
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		res, err := client.Do(req)
		if err != nil {
			return err
		}
		page, err := io.ReadAll(res.Body)
		if err := errors.Join(err, res.Body.Close()); err != nil {
			return err
		}
		if res.StatusCode != http.StatusOK {
			return fmt.Errorf("%s: status %d: %s", res.Request.URL.Path, res.StatusCode, page)
		}
		form := formPattern.FindStringSubmatch(string(page))
		if form == nil {
			return nil
		}
		action, err := res.Request.URL.Parse(attribute(form[1], "action"))
		if err != nil {
			return err
		}
		method, address, fields = http.MethodPost, action.String(), url.Values{}
		for _, input := range inputPattern.FindAllString(form[2], -1) {
			fields.Set(attribute(input, "name"), attribute(input, "value"))
		}
		fields.Set("login", user)
		fields.Set("password", password)
	}
	return errors.New("the provider keeps showing forms")
}

// Visit describes a visit to the settings page.
type Visit struct {
	PortalURL, User string
	// Password defaults to the constant of that name.
	Password string
	// ApplicationURL is optionally opened afterwards. Without a PortalURL, the sign-in starts there.
	ApplicationURL string
	// Path is optionally opened in the application last. Input is then typed into its focused field, and submitted.
	Path, Input string
	// Enter optionally runs the browser in another network.
	Enter string
}

// VisitPage signs in on the settings page with Chromium and has it refresh its session. It returns a line
// "grant TYPE: STATUS" for each token request, and the text of the pages.
func VisitPage(ctx context.Context, v Visit) (string, error) {
	chromium, err := exec.LookPath(cmp.Or(os.Getenv("CHROMIUM"), "chromium-headless-shell"))
	if err != nil {
		return "", err
	}
	root := testbed.Root()
	output, err := exec.CommandContext(ctx, cmp.Or(v.Enter, "env"), "node", filepath.Join(root, "testbed/oidcprovider/page.mjs"),
		filepath.Join(root, "web"), chromium, v.PortalURL, v.User, v.ApplicationURL, cmp.Or(v.Password, Password), v.Path, v.Input).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("the browser failed: %w\n%s", err, output)
	}
	return string(output), nil
}

func attribute(tag, name string) string {
	if match := regexp.MustCompile(`\s` + name + `="([^"]*)"`).FindStringSubmatch(tag); match != nil {
		return html.UnescapeString(match[1])
	}
	return ""
}
