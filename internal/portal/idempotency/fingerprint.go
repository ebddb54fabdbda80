package idempotency

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
)

// KeyDeriver provides secrets that all replicas share, and that the database alone does not reveal.
type KeyDeriver interface {
	DeriveKey(ctx context.Context, purpose string) ([]byte, error)
}

// fingerprint hashes the method, URL, precondition and decoded body. Secret inputs enter it only as HMACs, so that the
// database cannot be used to test a guess.
func fingerprint(c *httpx.Call, secrets KeyDeriver, key string, in any) (_ string, err error) {
	switch body := in.(type) {
	case apitype.CreateRequest:
		body.SecretValues, err = authenticate(c.Ctx, secrets, key, body.SecretValues)
		in = body
	case apitype.PatchRequest:
		body.SecretValues, err = authenticate(c.Ctx, secrets, key, body.SecretValues)
		in = body
	}
	if err != nil {
		return "", err
	}

	var text bytes.Buffer
	if err := json.NewEncoder(&text).Encode(in); err != nil {
		return "", httpx.Invalid("the body cannot be encoded as JSON")
	}
	r := c.Request
	return digest(r.Method, r.URL.Path, r.URL.Query().Encode(), strings.Join(r.Header.Values("If-Match"), ","), text.String()), nil
}

// authenticate replaces each value with its HMAC. The HMAC's key combines the idempotency key, which is never stored,
// with the server's secret, because a script may choose an idempotency key that is easy to guess.
func authenticate(ctx context.Context, secrets KeyDeriver, key string, values map[string]string) (map[string]string, error) {
	if len(values) == 0 {
		return nil, nil
	}

	serverSecret, err := secrets.DeriveKey(ctx, "idempotency")
	denied := fault.CodeOf(err) == fault.Refused // managing addons does not require access to ConfigMaps
	if err != nil && !denied {
		return nil, err
	}

	macKey := []byte(digest(string(serverSecret), key))
	macs := make(map[string]string, len(values))
	for path, value := range values {
		mac := hmac.New(sha256.New, macKey)
		mac.Write([]byte(value))
		macs[path] = hex.EncodeToString(mac.Sum(nil))
	}
	return macs, nil
}
