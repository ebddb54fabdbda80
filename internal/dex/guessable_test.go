package dex

import (
	"math/rand/v2"
	"testing"

	"zaentrum.io/zae/internal/fault"
)

func TestCheckPassword(t *testing.T) {
	account := Account{Email: "user-b@example.org", Name: "user-b"}
	const issuer = "https://id.homelab.test"
	for _, weak := range []string{
		"123456789012", "password1234", "Password2026!", "P@ssw0rd1234", "qwertyuiop12", "1qaz2wsx3edc", "q1w2e3r4t5y6", "zyxwvutsrqpo",
		"iloveyou1234", "administrator", "changeme1234", "footballfootball", "xkqvjxkqvjxkqvj", "user-b@example.org1", "Homelab.test2026",
	} {
		if err := account.checkPassword(weak, issuer); fault.CodeOf(err) != fault.Invalid {
			t.Errorf("%q: got %v, want a refusal", weak, err)
		}
	}
	strong := []string{"plum kettle orbit", "my password is a teal walrus", "Größe-Zwiebel-7", "山川草木花鳥風月雨雪雲星", "purple monkey dishwasher"}
	random := rand.New(rand.NewPCG(1, 0))
	for range 500 {
		generated := make([]byte, minPassword)
		for i := range generated {
			generated[i] = byte('!' + random.IntN(94))
		}
		strong = append(strong, string(generated))
	}
	for _, password := range strong {
		if err := account.checkPassword(password, issuer); err != nil {
			t.Errorf("%q: %v", password, err)
		}
	}
}
