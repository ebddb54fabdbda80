package client

import (
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// cloudflareError is the body of a fake proxy's error. It has problem details, but not zae's code.
const cloudflareError = `{"title":"Error 522","status":522,"detail":"no origin"}`

func TestProblem_OnlyZaeIdentifiesTheServer(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		status int
		body   string
		code   fault.Code
		isZae  bool
	}{
		"a known code":           {502, `{"code":"registry"}`, fault.Registry, true},
		"an unknown code":        {503, `{"code":"unheard-of"}`, fault.Unavailable, true},
		"an unknown code at 522": {522, `{"code":"unheard-of"}`, fault.Internal, true},
		"a 4xx without a code":   {403, `{}`, fault.Forbidden, true},
		"no code":                {522, cloudflareError, fault.Unreachable, false},
		"no code at 500":         {500, cloudflareError, fault.Unreachable, false},
		"an empty code":          {503, `{"code":""}`, fault.Unreachable, false},
		"a numeric code":         {530, `{"code":1033}`, fault.Unreachable, false},
		"invalid JSON":           {502, `{`, fault.Unreachable, false},
	} {
		unidentified := func(t *testing.T) *Client {
			c, _ := answeredClient(t, send(tc.status, apitype.ProblemType, tc.body))
			c.server.Store(serverUnknown)
			c.answered.Store(false)
			return c
		}
		checkIdentified := func(t *testing.T, c *Client) {
			if isZae := c.server.Load() == serverZae; isZae != tc.isZae || c.answered.Load() != tc.isZae {
				t.Errorf("identified as zae: %t, answered: %t; want %t for both", isZae, c.answered.Load(), tc.isZae)
			}
		}

		runWithFakeClock(t, name+"/read", func(t *testing.T) {
			c := unidentified(t)
			_, err := c.Get(t.Context(), "example")
			wantFault(t, err, tc.code)
			checkIdentified(t, c)
		})
		runWithFakeClock(t, name+"/probe", func(t *testing.T) {
			c := unidentified(t)
			if c.IsPlatform(t.Context()) {
				t.Error("the server was identified as the platform")
			}
			checkIdentified(t, c)
		})
	}
}

func TestPlatform_KeepsItsServerErrors(t *testing.T) {
	t.Parallel()
	bodies := map[string]string{"application/json": `{"error":"no cluster"}`, "text/plain": "no cluster"}
	codes := map[int]fault.Code{
		500: fault.Internal,
		502: fault.Cluster,
		503: fault.Unavailable,
		519: fault.Internal,
		520: fault.Unreachable,
		530: fault.Unreachable,
	}

	for kind, body := range bodies {
		for status, code := range codes {
			runWithFakeClock(t, fmt.Sprint(kind, "/", status), func(t *testing.T) {
				c, network := answeredClient(t, send(status, kind, body))
				c.server.Store(serverPlatform)

				_, err := c.Install(t.Context(), "example", "")

				message := "no cluster"
				if code == fault.Unreachable {
					message = "is not responding"
				}
				wantFault(t, err, code, message)
				if sent := len(network.requests()); sent != 1 {
					t.Errorf("the write was sent %d times, want once", sent)
				}
			})
		}
	}
}

func TestPlatform_IsIdentifiedByItsFirstError(t *testing.T) {
	t.Parallel()
	runWithFakeClock(t, "JSON 500", func(t *testing.T) {
		discovery := send(200, "application/json", `{"capabilityVersion":1}`)
		c, _ := answeredClient(t, send(500, "application/json", `{"error":"no cluster"}`), http.NotFound, discovery, http.NotFound)
		c.server.Store(serverUnknown)

		_, err := c.Get(t.Context(), "example")

		wantFault(t, err, fault.Internal, "no cluster")
	})
}

func TestWrite_WrongAddressBehindProxyFailsQuickly(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{apitype.ProblemType, "application/json", "text/html"} {
		runWithFakeClock(t, kind, func(t *testing.T) {
			c, _ := answeredClient(t, func(w http.ResponseWriter, r *http.Request) {
				if r.Method != http.MethodGet {
					t.Errorf("%s was sent to an unidentified server", r.Method)
				}
				send(530, kind, cloudflareError)(w, r)
			})
			c.server.Store(serverUnknown)
			c.answered.Store(false)
			start := time.Now()

			_, err := c.Install(t.Context(), "example", "")

			wantFault(t, err, fault.Unreachable, "status 530")
			if took := time.Since(start); took > 2*time.Second || errors.Is(err, ErrOutcomeUnknown) {
				t.Errorf("got %v after %s, want a known outcome within two seconds", err, took)
			}
		})
	}
}

func TestWatch_OutlastsProxyProblems(t *testing.T) {
	t.Parallel()
	runWithFakeClock(t, "522", func(t *testing.T) {
		outage := send(522, apitype.ProblemType, cloudflareError)
		c, _ := answeredClient(t, outage, outage, events(addonEvent("a", 7)))

		if _, err := generations(t, c, 7); err != nil {
			t.Errorf("the watch ended with %v", err)
		}
	})
}
