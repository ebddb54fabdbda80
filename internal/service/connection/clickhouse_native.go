package connection

import (
	"bufio"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"io"
)

// This file has just enough of ClickHouse's native protocol to sign in and read one string. It is specified in
// docs/en/interfaces/specs/NativeProtocol.md of ClickHouse's repository.
const (
	// clickHouseRevision is the protocol revision of clickhouse-go 1.5. A server uses the lower of its own and the
	// client's, so every version of ClickHouse sends the same packets.
	clickHouseRevision  = 54213
	maxClickHouseString = 1 << 10
)

// Packet types.
const (
	clientHello, clientQuery, clientData = 0, 1, 2

	serverHello, serverData, serverException         = 0, 1, 2
	serverProgress, serverEndOfStream, serverProfile = 3, 5, 6
	serverExtremes                                   = 8
)

var errClickHouseProtocol = errors.New("unexpected response")

// queryClickHouseNative runs a query whose result is one string.
func queryClickHouseNative(ctx context.Context, dial Dialer, address string, c Connection, query string) (string, error) {
	conn, err := dial(ctx, "tcp", address)
	if err != nil {
		return "", err
	}
	defer func() { _ = conn.Close() }()
	return exchangeClickHouse(conn, c, query)
}

func exchangeClickHouse(conn io.ReadWriter, c Connection, query string) (value string, _ error) {
	const name, major, minor, initialQuery, tcp, stageComplete, uncompressed = "zae", 1, 0, 1, 1, 2, 0
	w := &clickHouseWire{Writer: conn, r: bufio.NewReader(conn)}
	w.write(clientHello, name, major, minor, clickHouseRevision, c.Database, c.Username, c.Password)
	for greeted := false; w.err == nil; {
		switch packet := w.number(); {
		case packet == serverException:
			if code := binary.LittleEndian.Uint32(w.bytes(4)); w.err == nil {
				return "", clickHouseError(int(code))
			}
		case packet == serverHello && !greeted:
			greeted = true
			w.skip("snnns") // name, version, revision and time zone
			w.write(
				clientQuery, "", // ID
				initialQuery, "", "", "0.0.0.0:0", tcp, "", "", name, major, minor, clickHouseRevision, "", // client info
				"", stageComplete, uncompressed, query, // after the empty list of settings
				clientData, "", 0, 0, 0, // an empty block ends the external tables
			)
		case packet == serverData && greeted:
			value = cmp.Or(w.block(), value)
		case packet == serverExtremes && greeted: // a user's profile can enable them
			w.block()
		case packet == serverEndOfStream && value != "":
			return value, nil
		case packet == serverProgress && greeted:
			w.skip("nnn")
		case packet == serverProfile && greeted:
			w.skip("nnnnnn")
		default:
			w.fail(errClickHouseProtocol)
		}
	}

	return "", w.err
}

// clickHouseWire reads and writes the protocol's varints and strings. It keeps the first error, and then reads zeros.
type clickHouseWire struct {
	io.Writer
	r   *bufio.Reader
	err error
}

func (w *clickHouseWire) fail(err error) { w.err = cmp.Or(w.err, err) }

func (w *clickHouseWire) write(fields ...any) {
	var packet []byte
	for _, field := range fields {
		switch v := field.(type) {
		case int:
			packet = binary.AppendUvarint(packet, uint64(v))
		case string:
			packet = append(binary.AppendUvarint(packet, uint64(len(v))), v...)
		}
	}
	if w.err == nil {
		_, w.err = w.Write(packet)
	}
}

func (w *clickHouseWire) number() (n uint64) {
	if w.err == nil {
		n, w.err = binary.ReadUvarint(w.r)
	}
	return n
}

func (w *clickHouseWire) bytes(n uint64) []byte {
	if n > maxClickHouseString {
		w.fail(errClickHouseProtocol)
		return nil
	}
	data := make([]byte, n)
	if w.err == nil {
		_, w.err = io.ReadFull(w.r, data)
	}
	return data
}

func (w *clickHouseWire) text() string { return string(w.bytes(w.number())) }

// skip discards fields: a string for each s, and a number for each n.
func (w *clickHouseWire) skip(fields string) {
	for _, field := range fields {
		if n := w.number(); field == 's' {
			w.bytes(n)
		}
	}
}

// block reads a block with one String column and returns its last row. The first block of a result has no rows, and
// the last no columns.
func (w *clickHouseWire) block() (value string) {
	const infoSize = 8 // the numbered fields is_overflows and bucket_num, and their terminator
	w.skip("s")        // table name
	w.bytes(infoSize)
	columns, rows := w.number(), w.number()
	if columns == 0 {
		return ""
	}
	w.skip("s") // column name
	if columnType := w.text(); columnType != "String" || columns > 1 || rows > 2 {
		w.fail(errClickHouseProtocol)
	}
	for ; rows > 0 && w.err == nil; rows-- {
		value = w.text()
	}
	return value
}
