package passwords

import (
	"net/http"
	"strings"
	"testing"
)

func FuzzTake(f *testing.F) {
	for _, text := range []string{"", "ada", "a:b", "zaepw_", "zaepw_abc", " zaepw_abc\n", "é"} {
		f.Add(text, "zaepw_abc")
		f.Add(text, "own")
	}
	f.Fuzz(func(t *testing.T, user, password string) {
		r := &http.Request{Header: http.Header{}}
		r.SetBasicAuth(user, password)
		ours := strings.Contains(user+":"+password, prefix)
		if got := Take(r.Header); strings.HasPrefix(got, prefix) != ours || (len(r.Header) == 0) != ours {
			t.Errorf("took %q and left %v", got, r.Header)
		}
	})
}
