package template

import (
	"slices"
	"strings"

	"golang.org/x/crypto/bcrypt"

	"zaentrum.io/zae/internal/base/lazy"
)

// hashPattern matches the hashes of htpasswd and bcrypt. It fixes the cost, so that an edited Secret cannot stall the
// controller.
var hashPattern = lazy.Regexp(`\$2a\$10\$[./A-Za-z0-9]{53}`)

// maxPasswordBytes is the length after which bcrypt ignores a password.
const maxPasswordBytes = 72

// saltedHashes knows the passwords of a render's hashes. A live hash stays for as long as it matches its password, which
// needs no record. It is not safe for concurrent use.
type saltedHashes struct {
	passwords map[string]randomText // by rendered hash

	// These caches save time, and keep the results stable.
	verified map[hashOf]bool
	rehashed map[hashOf]string
}

type hashOf struct{ hash, password string }

// findHashes omits the hashes of random passwords that no kept key holds.
func findHashes(calls []callPair, parts keyParts) *saltedHashes {
	hashes := &saltedHashes{passwords: map[string]randomText{}, verified: map[hashOf]bool{}, rehashed: map[hashOf]string{}}
	for _, call := range calls {
		if !call.first.HashesPassword() {
			continue
		}
		password := parts.in(call.first.Password)
		redrawn, _ := password.with(func(part string) string { return parts.redrawn[part] })
		if redrawn == call.second.Password {
			hashes.passwords[hashPattern().FindString(call.first.Result)] = password
		}
	}
	return hashes
}

func differsOnlyInHashes(key *randomKey) bool {
	return slices.Equal(hashPattern().Split(key.rendered, -1), hashPattern().Split(key.redrawn, -1))
}

// canVerify reports whether each hash in a key is either constant or has a known password.
func (h *saltedHashes) canVerify(key *randomKey) bool {
	for _, hash := range hashPattern().FindAllString(key.rendered, -1) {
		if _, known := h.passwords[hash]; !known && !strings.Contains(key.redrawn, hash) {
			return false
		}
	}
	return true
}

// update makes the hashes in a rendered text match the first version of their passwords. It reuses those of the live
// text that match any version.
func (h *saltedHashes) update(rendered, live string, versions ...partValues) string {
	counterparts := map[string]string{}
	liveHashes := hashesByLabel(live)
	for label, hashes := range hashesByLabel(rendered) {
		if len(hashes) != len(liveHashes[label]) {
			continue
		}
		for i, hash := range hashes {
			counterparts[hash] = liveHashes[label][i]
		}
	}
	return hashPattern().ReplaceAllStringFunc(rendered, func(hash string) string {
		text, known := h.passwords[hash]
		if !known {
			return hash
		}
		if deployed := counterparts[hash]; deployed != "" && h.mayMatch(hash, deployed, versions) {
			return deployed
		}
		password, _ := text.with(versions[0])
		return h.rehash(hashOf{hash, password})
	})
}

// mayMatch is also true if the live password is unknown.
func (h *saltedHashes) mayMatch(rendered, live string, versions []partValues) bool {
	return slices.ContainsFunc(versions, func(version partValues) bool {
		password, complete := h.passwords[rendered].with(version)
		return !complete || h.verify(hashOf{live, password})
	})
}

// hashesByLabel indexes hashes by the text before them on their line, such as a user's name.
func hashesByLabel(text string) map[string][]string {
	hashes := map[string][]string{}
	for line := range strings.Lines(text) {
		labels := hashPattern().Split(line, -1)
		for i, hash := range hashPattern().FindAllString(line, -1) {
			hashes[labels[i]] = append(hashes[labels[i]], hash)
		}
	}
	return hashes
}

func (h *saltedHashes) verify(live hashOf) bool {
	if _, cached := h.verified[live]; !cached {
		h.verified[live] = bcrypt.CompareHashAndPassword([]byte(live.hash), []byte(live.password)) == nil
	}
	return h.verified[live]
}

// rehash returns what replaces a rendered hash, for a password that may differ from the rendered one.
func (h *saltedHashes) rehash(rendered hashOf) string {
	if hash, cached := h.rehashed[rendered]; cached {
		return hash
	}
	hash := rendered.hash
	password := rendered.password
	if password != h.passwords[hash].rendered {
		significant := password[:min(len(password), maxPasswordBytes)]
		generated, _ := bcrypt.GenerateFromPassword([]byte(significant), 10) // fails only for a long password or an invalid cost
		hash = string(generated)
	}
	h.rehashed[rendered] = hash
	h.verified[hashOf{hash, password}] = true
	return hash
}
