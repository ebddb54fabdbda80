package wrap

import "testing"

func FuzzParseRecord(f *testing.F) {
	f.Add("version: 1.0.0\nuser: 33\nvalues: [{path: [notes, a.b], value: 1}, {path: [notes, 'on'], value: null}]")
	f.Add("version: 1.0.0\nvalues: [{path: [], value: {1: 2}}]")
	f.Fuzz(func(t *testing.T, text string) {
		r, err := parseRecord([]byte(text))
		if err != nil {
			return
		}
		for _, s := range r.Values {
			if !s.isIn(withSettings(nil, []setting{s})) {
				t.Errorf("%s is not found after it is set", s)
			}
		}
	})
}
