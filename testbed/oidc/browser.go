package oidc

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
)

// Authorize opens an authorization URL, signs in as user, and returns the callback URL without requesting it.
func Authorize(ctx context.Context, authorizationURL, user string) (callback string, err error) {
	client := &http.Client{
		Transport:     &http.Transport{DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	location := func(req *http.Request, err error) (*url.URL, error) {
		if err != nil {
			return nil, err
		}
		resp, err := client.Do(req)
		if err != nil {
			return nil, err
		}
		defer resp.Body.Close()
		if resp.StatusCode != http.StatusFound {
			return nil, fmt.Errorf("sign in as %s: %s", user, resp.Status)
		}
		return resp.Location()
	}
	login, err := location(http.NewRequestWithContext(ctx, http.MethodGet, authorizationURL, nil))
	if err != nil {
		return "", err
	}
	id := login.Query().Get("id")
	if login.Path != loginPath || id == "" {
		return login.String(), nil // the provider redirected back to the client with an error
	}
	login.RawQuery = ""
	req, err := formRequest(ctx, login.String(), url.Values{"id": {id}, "user": {user}})
	back, err := location(req, err)
	if err != nil {
		return "", err
	}
	return back.String(), nil
}

// PostForm posts a form to a provider, which may run in another process, and returns the response body.
func PostForm(ctx context.Context, issuer, path string, form url.Values) (string, error) {
	req, err := formRequest(ctx, strings.TrimSuffix(issuer, "/")+path, form)
	if err != nil {
		return "", err
	}
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	resp, err := client.Do(req)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxForm))
	if err != nil {
		return "", err
	}
	if resp.StatusCode != http.StatusOK {
		if path == TestbedTokenPath {
			return "", errors.New(strings.TrimSpace(string(body)))
		}
		return "", fmt.Errorf("the provider returned %s", resp.Status)
	}
	return strings.TrimSpace(string(body)), nil
}

func formRequest(ctx context.Context, url string, form url.Values) (*http.Request, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader(form.Encode()))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	return req, nil
}
