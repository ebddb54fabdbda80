package dex

import (
	"cmp"
	"encoding/json"
	"math"
	"slices"
	"strings"
	"sync"
	"unicode"

	zxcvbn "github.com/ccojocar/zxcvbn-go/data"
)

// The estimate follows zxcvbn (Dan Wheeler, Dropbox), and uses its list of common passwords. Its Go port would parse all
// of its dictionaries at each start of zae, so only the data is imported.
const (
	// minBits is the logarithm of the guesses that a password must withstand. The form allows about 2^21 a year.
	minBits = 32

	// What each kind of piece adds.
	personalBits  = 4
	repeatBits    = 3
	sequenceBits  = 7
	digitBits     = 3.3
	characterBits = 4.7

	minPiece = 3
)

// sequences holds the digits, the alphabet, and walks along and across common keyboards.
var sequences = []string{
	"01234567890123456789", "abcdefghijklmnopqrstuvwxyz", "112233445566778899", "a1b2c3d4e5f6g7h8", "!@#$%^&*()_+",
	"qwertyuiopasdfghjklzxcvbnm", "qwertzuiopasdfghjklyxcvbnm", "azertyuiopqsdfghjklmwxcvbn",
	"1qaz2wsx3edc4rfv5tgb6yhn", "zaq1xsw2cde3vfr4", "qazwsxedcrfvtgbyhnujm", "1q2w3e4r5t6y7u8i9o0p",
}

var lookAlikes = strings.NewReplacer("@", "a", "4", "a", "3", "e", "1", "i", "0", "o", "$", "s", "5", "s")

// commonPasswords maps each to its rank, starting at 1.
var commonPasswords = sync.OnceValues(func() (map[string]int, error) {
	encoded, err := zxcvbn.Asset("data/Passwords.json")
	if err != nil {
		return nil, err
	}
	var file struct{ List []string }
	if err := json.Unmarshal(encoded, &file); err != nil {
		return nil, err
	}
	ranks := map[string]int{}
	for i, password := range file.List {
		ranks[password] = i + 1
	}
	return ranks, nil
})

// guesser knows what an attacker tries first.
type guesser struct {
	ranks map[string]int
	// personal is text that the attacker knows, such as the address.
	personal string
}

// isGuessable reports whether a password consists of a few common passwords, sequences, repetitions or personal words.
func isGuessable(password string, personal ...string) (bool, error) {
	ranks, err := commonPasswords()
	if err != nil {
		return false, err
	}
	g := guesser{ranks: ranks, personal: strings.ToLower(strings.Join(personal, "\n"))}
	text := []rune(strings.ToLower(password))
	bits := make([]float64, len(text)+1) // of the easiest way to guess each prefix
	for end := 1; end <= len(text); end++ {
		bits[end] = math.Inf(1)
		for start := range end {
			bits[end] = min(bits[end], bits[start]+g.bitsOf(text[start:end], string(text[:end-1])))
		}
	}
	return bits[len(text)] < minBits, nil
}

// bitsOf estimates one piece. earlier is the password before the piece's last character.
func (g guesser) bitsOf(piece []rune, earlier string) float64 {
	text := string(piece)
	switch {
	case len(piece) == 1 && unicode.IsDigit(piece[0]):
		return digitBits
	case len(piece) < minPiece:
		return characterBits * float64(len(piece))
	case strings.Contains(earlier, text):
		return repeatBits
	case strings.Contains(g.personal, text):
		return personalBits
	case isSequence(piece):
		return sequenceBits
	}
	if rank := cmp.Or(g.ranks[text], g.ranks[lookAlikes.Replace(text)]); rank > 0 {
		return 1 + math.Log2(float64(rank))
	}
	return math.Inf(1)
}

func isSequence(piece []rune) bool {
	reversed := slices.Clone(piece)
	slices.Reverse(reversed)
	return slices.ContainsFunc(sequences, func(sequence string) bool {
		return strings.Contains(sequence, string(piece)) || strings.Contains(sequence, string(reversed))
	})
}
