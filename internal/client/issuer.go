package client

import (
	"context"
	"encoding/json"
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// unsignedToken is a JWT for RS256 with no claims and an invalid signature. A server must contact its issuer to refuse it.
const unsignedToken = "eyJhbGciOiJSUzI1NiJ9.e30.AAAA" // no server accepts it

// IssuerProblem returns why the server cannot verify any token, or "". It needs no session, and finds causes that exist
// only in the server's pod, such as a missing CA.
func (c *Client) IssuerProblem(ctx context.Context) string {
	o := c.o
	o.Bearer = func(context.Context) (string, error) { return unsignedToken, nil }
	res, err := New(o).Do(ctx, http.MethodGet, apitype.PathMe, nil, nil)
	if err != nil {
		return ""
	}
	var problem apitype.Problem
	if err := json.Unmarshal(res.Body, &problem); err != nil {
		return ""
	}
	if problem.Code != string(fault.SignIn) {
		return ""
	}
	return problem.Detail
}
