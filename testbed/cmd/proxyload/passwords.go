package main

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"time"
)

// comparePassword alternates between one user's session and their password, and prints the median rates.
func comparePassword(ctx context.Context, round time.Duration, browser *proxy) error {
	token, err := browser.provider.Token("viewer", "zaentrum-web")
	if err != nil {
		return err
	}
	var created struct{ Password string }
	if err := browser.post(ctx, "passwords", token, fmt.Appendf(nil, `{"addon":%q,"name":"proxyload"}`, browser.addon), &created); err != nil {
		return err
	}
	basic := "Basic " + base64.StdEncoding.EncodeToString([]byte("viewer:"+created.Password))
	var sessions, passwords []float64
	for range rounds {
		withSession, sessionErr := saturate(ctx, browser, "Cookie", []string{browser.cookie}, round)
		withPassword, passwordErr := saturate(ctx, browser, "Authorization", []string{basic}, round)
		if err := errors.Join(sessionErr, passwordErr); err != nil {
			return err
		}
		sessions = append(sessions, float64(len(withSession))/round.Seconds())
		passwords = append(passwords, float64(len(withPassword))/round.Seconds())
	}
	fmt.Printf("with a password %.0f requests/s, with a session %.0f, ratio %.2f\n",
		median(passwords), median(sessions), median(passwords)/median(sessions))
	return nil
}

func median(all []float64) float64 { return slices.Sorted(slices.Values(all))[len(all)/2] }
