// Package dex signs in at zae's bundled provider, whether it is the real Dex or the fake.
package dex

import (
	"context"
	"net/http"
	"strings"

	"golang.org/x/oauth2"

	"zaentrum.io/zae/testbed/oidcprovider"
)

// Password returns the password that a zae command printed, or "".
func Password(stdout string) string {
	_, rest, _ := strings.Cut(stdout, "password: ")
	password, _, _ := strings.Cut(rest, "\n")
	return password
}

// SignIn opens an authorization or device verification URL and submits the forms.
func SignIn(ctx context.Context, client *http.Client, address, email, password string) error {
	return oidcprovider.SignInWithPassword(ctx, client.Transport, address, email, password)
}

// callback stands in for the CLI's loopback listener.
type callback struct {
	next http.RoundTripper
	code string
}

func (c *callback) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Host != "127.0.0.1" {
		return c.next.RoundTrip(r)
	}
	c.code = r.URL.Query().Get("code")
	return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody, Request: r}, nil
}

// Token signs in as the CLI's client and returns a token for zae. It requests no refresh token, which would end the
// user's zae login.
func Token(ctx context.Context, client *http.Client, issuer, email, password string, options ...oauth2.AuthCodeOption) (string, error) {
	config := oauth2.Config{
		ClientID: "zae", RedirectURL: "http://127.0.0.1/callback", Scopes: []string{"openid", "profile", "email", "groups"},
		Endpoint: oauth2.Endpoint{AuthURL: issuer + "/auth", TokenURL: issuer + "/token", AuthStyle: oauth2.AuthStyleInParams},
	}
	verifier, listener := oauth2.GenerateVerifier(), &callback{next: client.Transport}
	address := config.AuthCodeURL("state", append(options, oauth2.S256ChallengeOption(verifier))...)
	if err := oidcprovider.SignInWithPassword(ctx, listener, address, email, password); err != nil {
		return "", err
	}
	token, err := config.Exchange(context.WithValue(ctx, oauth2.HTTPClient, client), listener.code, oauth2.VerifierOption(verifier))
	if err != nil {
		return "", err
	}
	id, _ := token.Extra("id_token").(string)
	return id, nil
}
