package connection

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// These packets were recorded with ClickHouse 18.16.1, for SELECT toString(version()) with the setting extremes.
const (
	recordedRequest = "\x00\x03zae\x01\x00\xc5\xa7\x03\x06system\x02me\x02pw" +
		"\x01\x00\x01\x00\x00\t0.0.0.0:0\x01\x00\x00\x03zae\x01\x00\xc5\xa7\x03\x00\x00\x02\x00\x1aSELECT toString(version())\x02\x00\x00\x00\x00"
	recordedHello = "\x00\nClickHouse\x12\x10\x8c\xa9\x03\aEtc/UTC"
	recordedRows  = "\x01\x00\x01\x00\x02\xff\xff\xff\xff\x00\x01\x00\x13toString(version())\x06String" +
		"\x01\x00\x01\x00\x02\xff\xff\xff\xff\x00\x01\x01\x13toString(version())\x06String\a18.16.1"
	recordedExtremes = "\b\x00\x01\x00\x02\xff\xff\xff\xff\x00\x01\x02\x13toString(version())\x06String\a18.16.1\a18.16.1"
	recordedEnd      = "\x06\x01\x01\x18\x00\x00\x01\x03\x01\x01\x00\x01\x00\x01\x00\x02\xff\xff\xff\xff\x00\x00\x00\x05"
)

func replayClickHouse(response string) (value, request string, err error) {
	var sent bytes.Buffer
	value, err = exchangeClickHouse(struct {
		io.Reader
		io.Writer
	}{strings.NewReader(response), &sent}, Connection{Username: "me", Password: "pw", Database: "system"}, "SELECT toString(version())")
	return value, sent.String(), err
}

func TestExchangeClickHouse(t *testing.T) {
	t.Parallel()
	const response = recordedHello + recordedRows + recordedExtremes + recordedEnd
	if value, request, err := replayClickHouse(response); value != "18.16.1" || request != recordedRequest || err != nil {
		t.Errorf("got %q, %v after sending %q", value, err, request)
	}
	for size := range len(response) {
		if value, _, err := replayClickHouse(response[:size]); err == nil {
			t.Errorf("got %q from the first %d bytes, want an error", value, size)
		}
	}
	for response, want := range map[string]error{
		"\x02\xc1\x00\x00\x00\rDB::Exception": errAuthentication,
		"HTTP/1.0 400 Bad Request\r\n":        errClickHouseProtocol,
		"\x00\xff\xff\xff\xff\xff\x01":        errClickHouseProtocol, // a name of 64 GiB
		recordedHello + "\x05":                errClickHouseProtocol,
	} {
		if _, _, err := replayClickHouse(response); !errors.Is(err, want) {
			t.Errorf("%q: got %v, want %v", response, err, want)
		}
	}
}

func FuzzExchangeClickHouse(f *testing.F) {
	f.Add(recordedHello + recordedRows + recordedEnd)
	f.Fuzz(func(t *testing.T, response string) {
		if value, _, err := replayClickHouse(response); (err == nil) == (value == "") || !strings.Contains(response, value) {
			t.Errorf("got %q, %v", value, err)
		}
	})
}

// fakeClickHouse serves the HTTP interface under the path /ch, for the user me.
func fakeClickHouse(id, password string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		query, _ := io.ReadAll(r.Body)
		user, got, _ := r.BasicAuth()
		if r.TLS != nil {
			user, got = r.Header.Get("X-ClickHouse-User"), r.Header.Get("X-ClickHouse-Key")
		}
		switch {
		case r.URL.Path != "/ch" || string(query) != serverUUIDQuery+" FORMAT RowBinary":
			_, _ = io.WriteString(w, "<html>")
		case user != "me" || got != password:
			w.Header().Set("X-ClickHouse-Exception-Code", "516")
			http.Error(w, "Code: 516. DB::Exception: "+got+": Authentication failed.", http.StatusForbidden)
		case r.URL.Query().Get("database") != "":
			w.Header().Set("X-ClickHouse-Exception-Code", "81")
			w.WriteHeader(http.StatusNotFound)
		default:
			_, _ = w.Write(append([]byte{byte(len(id))}, id...))
		}
	}
}

func TestVerify_ClickHouse(t *testing.T) {
	t.Parallel()
	secure := httptest.NewTLSServer(fakeClickHouse("b", "two"))
	t.Cleanup(secure.Close)
	old := serve(t, fakeClickHouse("a", "one"))
	n := fakeNetwork{"old": old, "alias": old, "new": serve(t, fakeClickHouse("b", "two")), "secure": secure.Listener.Addr().String()}
	checkVerify(t, n, ClickHouse, "http://me:one@old?http_path=ch", map[string]string{
		"http://me:two@new?http_path=/ch":                "ok",
		"https://me:two@secure?http_path=ch&skip_verify": "ok",
		"https://me:two@secure?http_path=ch":             ReasonConnectionFailed,
		"http://me:one@alias?http_path=ch":               "same",
		"http://me:two@new,alias?http_path=ch":           ReasonAuthenticationFailed,
		"http://me:" + canary + "@new?http_path=ch":      ReasonAuthenticationFailed,
		"http://me:two@new/missing?http_path=ch":         ReasonConnectionFailed,
		"http://me:two@new":                              ReasonConnectionFailed,
		"clickhouses://me:two@secure":                    ReasonConnectionFailed,
		"clickhouse://unknown":                           ReasonUnreachable,
		"https://unknown":                                ReasonUnreachable,
	})
}
