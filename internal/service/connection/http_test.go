package connection

import (
	"cmp"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestPing_ReportsGatewayWithoutModels(t *testing.T) {
	for body, want := range map[string]string{`{"data": [], "object": "list"}`: ReasonNoModels, `{"data": [{"id": "small"}]}`: ""} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			_, _ = io.WriteString(w, body)
		}))
		defer server.Close()
		c, err := LiteLLM.Parse(server.URL)
		if err != nil {
			t.Fatal(err)
		}
		err = Dialer((&net.Dialer{}).DialContext).Ping(t.Context(), c)
		if got, _ := errors.AsType[*Error](err); cmp.Or(got, &Error{}).Reason != want {
			t.Errorf("%s: got %v, want the reason %q", body, err, want)
		}
	}
}
