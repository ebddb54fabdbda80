package render

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/Masterminds/sprig/v3"
)

// tapeKind is the kind under which lookup returns the functions of a Tape; see functionsClient.
const tapeKind = "RecordedFunctions"

const (
	// maxCalls limits the calls that a Tape records. Later ones stay random.
	maxCalls = 512
	// maxRedraws limits the attempts to get another result, because a function may have only one.
	maxRedraws = 64
)

var (
	// keyFunctions create a key. Their arguments only choose its size or type.
	keyFunctions = []string{"randAlpha", "randAlphaNum", "randAscii", "randNumeric", "randBytes", "randInt", "uuidv4", "genPrivateKey"}
	// derivingFunctions have a random result that is valid only for the same arguments.
	derivingFunctions = []string{
		"shuffle", "bcrypt", "htpasswd", "encryptAES", "genCA", "genCAWithKey",
		"genSelfSignedCert", "genSelfSignedCertWithKey", "genSignedCert", "genSignedCertWithKey",
	}
	tapeFunctions = slices.Concat(keyFunctions, derivingFunctions, []string{"now", "keys"})

	sprigFunctions = sync.OnceValue(sprig.GenericFuncMap)
)

// Tape records and replays the calls of random functions, and stops the clock. It does not see the calls in strings that
// a chart passes to tpl. It serves one render at a time.
type Tape struct {
	// Replay holds the results to return. Any other call gets a new result, which differs from that in Avoid.
	Replay, Avoid map[CallID]Draw
	// Now is the result of the function now.
	Now time.Time
	// StandIns makes new results cheap, for a render that is only analyzed.
	StandIns bool

	// Calls are the random calls of the last render, in order.
	Calls []Call
	// Items, unless it is nil, receives the names of the loop items in which each call was made, outermost first.
	Items map[CallID][]string
	// ReadsClock is set once a template has called now.
	ReadsClock bool
	// Attached is set once a template was rewritten to use the tape. An error may then have the wrong column.
	Attached bool

	loops []loopItem // the current item of each running loop
}

// CallID identifies a call across renders of one chart with the same values.
type CallID struct {
	// Site is the template and the offset of the function's name.
	Site string
	// Index counts the earlier calls from that site.
	Index int
}

// Draw is the result of a call.
type Draw struct {
	// Result is the returned string, or the JSON of any other type.
	Result string
	// Args is the digest of the arguments for which Result is valid, or "" if it is valid for any.
	Args string
	// PrivateKey, if set, is the key of a certificate that is issued again because Result is not valid.
	PrivateKey string
}

// Call is one call of a random function.
type Call struct {
	Draw
	ID       CallID
	Function string
	// Password is the hashed argument, if the call hashes one.
	Password string
}

// HashesPassword reports whether the result contains a bcrypt hash of Password.
func (c Call) HashesPassword() bool { return c.Function == "bcrypt" || c.Function == "htpasswd" }

// CreatesKey reports whether data may depend on the exact result. A password hash or a certificate can be issued again.
func (c Call) CreatesKey() bool {
	return slices.Contains(keyFunctions, c.Function) || c.Function == "shuffle"
}

// replacement returns the expression that calls a function through the tape, or "" if the tape ignores the function.
func (t *Tape) replacement(function, site string) string {
	if t == nil || !slices.Contains(tapeFunctions, function) {
		return ""
	}
	t.Attached = true
	call := fmt.Sprintf(`call (lookup %q %q "" %q).function`, function, tapeKind, site)
	if reflect.TypeOf(sprigFunctions()[function]).NumIn() == 0 {
		return "(" + call + ")" // it can be an argument without parentheses
	}
	return call
}

// function returns a function with the signature of the named one.
func (t *Tape) function(name, site string) any {
	if name == "now" {
		t.ReadsClock = true
		return func() time.Time { return t.Now }
	}
	if name == "keys" {
		return sortedKeys // a random order would assign the calls in a loop to other fields on each render
	}

	original := reflect.ValueOf(sprigFunctions()[name])
	if len(t.Calls) >= maxCalls {
		return original.Interface()
	}

	return reflect.MakeFunc(original.Type(), func(args []reflect.Value) []reflect.Value {
		call := Call{ID: t.nextID(site), Function: name}
		if slices.Contains(derivingFunctions, name) {
			call.Args = digestArgs(args)
		}
		if call.HashesPassword() {
			call.Password = args[len(args)-1].String()
		}

		results := t.replay(call, original.Type())
		if results == nil {
			results = t.draw(call, args)
		}

		call.Result = encodeResult(results[0])
		t.Calls = append(t.Calls, call)
		if t.tracksLoops() {
			t.Items[call.ID] = t.currentItems()
		}

		return results
	}).Interface()
}

func (t *Tape) nextID(site string) CallID {
	id := CallID{Site: site}
	for _, call := range t.Calls {
		if call.ID.Site == site {
			id.Index++
		}
	}
	return id
}

// replay returns the recorded results of a call, or nil if there are no valid ones.
func (t *Tape) replay(call Call, signature reflect.Type) []reflect.Value {
	draw, found := t.Replay[call.ID]
	if !found || (draw.Args != "" && draw.Args != call.Args) {
		return nil
	}
	result := reflect.New(signature.Out(0))
	if result.Elem().Kind() == reflect.String {
		result.Elem().SetString(draw.Result)
	} else if json.Unmarshal([]byte(draw.Result), result.Interface()) != nil {
		return nil
	}
	if signature.NumOut() == 1 {
		return []reflect.Value{result.Elem()}
	}
	return []reflect.Value{result.Elem(), reflect.Zero(signature.Out(1))}
}

func (t *Tape) draw(call Call, args []reflect.Value) (results []reflect.Value) {
	avoided, avoids := t.Avoid[call.ID]
	for range maxRedraws {
		if t.StandIns {
			results = callStandIn(call.Function, args)
		} else {
			results = callRandom(call.Function, args, t.Replay[call.ID].PrivateKey)
		}
		if !avoids || !strings.EqualFold(encodeResult(results[0]), avoided.Result) { // a template may change the case
			break
		}
	}
	return results
}

func encodeResult(v reflect.Value) string {
	if v.Kind() == reflect.String {
		return v.String()
	}
	encoded, _ := json.Marshal(v.Interface()) // an integer or a certificate
	return string(encoded)
}

// digestArgs must not change, because its results are stored.
func digestArgs(args []reflect.Value) string {
	var text []byte
	for _, arg := range args {
		text = fmt.Appendf(text, "%v\x00", arg.Interface())
	}
	return fmt.Sprintf("%x", sha256.Sum256(text))
}
