package oidcprovider

import (
	"context"
	"errors"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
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
		fields.Set("password", Password)
	}
	return errors.New("the provider keeps showing forms")
}

func attribute(tag, name string) string {
	if match := regexp.MustCompile(`\s` + name + `="([^"]*)"`).FindStringSubmatch(tag); match != nil {
		return html.UnescapeString(match[1])
	}
	return ""
}
