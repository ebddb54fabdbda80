package worker

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"reflect"

	"github.com/fxamacker/cbor/v2"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/render"
)

type request struct {
	Digest string
	// Archive is omitted if the worker is expected to have it cached.
	Archive []byte
	// Job is an encoded Job; nil when the chart is only inspected.
	Job   []byte
	Twice bool
	// Defaults requests the defaults of the inputs and the complete outline when the chart is inspected.
	Defaults bool
	// Lint, if set, is a directory to run helm lint on instead of rendering.
	Lint string
	// Template means that Job is a TemplateJob. Digest is empty if it needs no chart.
	Template bool
	// MaxOutput is the output limit of a TemplateJob.
	MaxOutput int
}

// responseLimit returns the size limit of the response to q.
func (q *request) responseLimit() int { return maxFrame + q.MaxOutput }

type response struct {
	// NeedArchive requests the archive after a cache miss.
	NeedArchive bool
	// Retire means that the process holds too much memory to be reused.
	Retire bool
	Fault  *wireFault
	Chart  *Chart
	Result *Result
	Lint   *lintResult
	// Defaults and Outline are separate from Chart, which is cached.
	Defaults map[string]any
	Outline  string
	// Draws is part of a TemplateResult.
	Draws *Draws
}

type lintResult struct{ Findings []render.HelmFinding }

// maxFrame limits a message. It fits the largest archive and the largest addon.
const maxFrame = 64 << 20

// Unlike JSON, CBOR preserves integer types and non-UTF-8 strings, which Secrets can contain.
var (
	encoding = must(cbor.EncOptions{}.EncMode())
	// sorted is deterministic, for cache keys.
	sorted   = must(cbor.EncOptions{Sort: cbor.SortBytewiseLexical}.EncMode())
	decoding = must(cbor.DecOptions{
		DefaultMapType:   reflect.TypeFor[map[string]any](),
		IntDec:           cbor.IntDecConvertSignedOrFail,
		UTF8:             cbor.UTF8DecodeInvalid,
		DupMapKey:        cbor.DupMapKeyEnforcedAPF,
		MaxNestedLevels:  512,
		MaxArrayElements: 4 << 20,
		MaxMapPairs:      4 << 20,
	}.DecMode())
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var errTooLong = errors.New("worker: message too large")

// encode returns a length-prefixed message.
func encode(v any, limit int) ([]byte, error) {
	body, err := encoding.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("worker: %w", err)
	}
	if len(body) > limit {
		return nil, errTooLong
	}
	frame := make([]byte, 4, 4+len(body))
	binary.BigEndian.PutUint32(frame, uint32(len(body)))
	return append(frame, body...), nil
}

// receive reads one message.
func receive(r io.Reader, v any, limit int) error {
	var length [4]byte
	if _, err := io.ReadFull(r, length[:]); err != nil {
		return err
	}
	n := binary.BigEndian.Uint32(length[:])
	if int64(n) > int64(limit) {
		return errTooLong
	}
	body := make([]byte, n)
	if _, err := io.ReadFull(r, body); err != nil {
		return err
	}
	if err := decoding.Unmarshal(body, v); err != nil {
		return fmt.Errorf("worker: %w", err)
	}
	return nil
}

// wireFault is the serializable part of a fault.
type wireFault struct {
	Code     fault.Code
	Message  string
	Hint     string
	Position fault.Position
}

func toWire(err error) *wireFault {
	var f *fault.Fault
	if !errors.As(err, &f) { // other errors may quote chart content
		return &wireFault{Code: fault.Chart, Message: "the chart cannot be loaded"}
	}
	return &wireFault{f.Code, f.Message, f.Hint, f.Position}
}

func (w *wireFault) fault() error {
	f := fault.New(w.Code, "%s", w.Message).WithPosition(w.Position)
	if w.Hint != "" {
		f = f.WithHint("%s", w.Hint)
	}
	return f
}
