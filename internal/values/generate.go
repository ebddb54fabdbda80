package values

import (
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"io"

	"zaentrum.io/zae/internal/fault"
)

// The names of the generators.
const (
	GenerateBase64 = "random-base64-32"
	GenerateHex    = "random-hex-32"
)

const generatedBytes = 32

// Generate returns 32 bytes from random, encoded as padded base64 or lowercase hex. The reader must be
// cryptographically secure.
func Generate(kind string, random io.Reader) (string, error) {
	if kind != GenerateBase64 && kind != GenerateHex {
		return "", fault.New(fault.Invalid, "unknown generator %q", kind).
			WithHint("use %s or %s", GenerateBase64, GenerateHex)
	}
	raw := make([]byte, generatedBytes)
	if _, err := io.ReadFull(random, raw); err != nil {
		return "", fmt.Errorf("generate a random value: %w", err)
	}
	if kind == GenerateHex {
		return hex.EncodeToString(raw), nil
	}
	return base64.StdEncoding.EncodeToString(raw), nil
}
