package pgarchive

import (
	"cmp"
	"encoding/binary"
	"errors"
	"io"
	"time"
)

// The layout of WAL, from PostgreSQL's xlog_internal.h, xlogrecord.h and xact.h.
const (
	pageSize       = 8192
	pageHeader     = 24
	longPageHeader = 40
	recordHeader   = 24
	maxSegmentSize = 1 << 30

	flagContinuesRecord = 1

	transactionManager      = 1
	operationMask           = 0x70
	operationCommit         = 0x00
	operationCommitPrepared = 0x30
	// recordPrefix covers a commit record up to its time.
	recordPrefix = 48
	epoch        = 946684800 // 2000-01-01
)

// commitHeaders are the sizes of the headers that can precede a commit's data, by ID. Those from 254 come last.
var commitHeaders = map[byte]int{252: 5, 253: 3, 254: 5, 255: 2}

var errTruncated = errors.New("it is truncated or is not a WAL file")

// segment summarizes the records that begin and end in one WAL file.
type segment struct {
	last       uint64 // the LSN of the last one, or 0
	lastCommit time.Time
}

// scanSegment reads a WAL file that a little-endian server has written.
func scanSegment(r io.Reader) (found segment, _ error) {
	le := binary.LittleEndian
	page := make([]byte, pageSize)
	var start uint64 // of the current record; 0 if it began in an earlier file
	var record []byte
	for read, size := 0, pageSize; read < size; read += pageSize {
		if _, err := io.ReadFull(r, page); err != nil {
			return found, errTruncated
		}

		offset := pageHeader
		if read == 0 {
			if offset, size = longPageHeader, int(le.Uint32(page[32:])); size > maxSegmentSize || le.Uint32(page[36:]) != pageSize {
				return found, errTruncated
			}
		}

		remaining := 0
		if le.Uint16(page[2:])&flagContinuesRecord != 0 {
			remaining = int(le.Uint32(page[16:]))
		}

		for offset < pageSize {
			if remaining == 0 {
				if remaining = int(le.Uint32(page[offset:])); remaining < recordHeader {
					break // the file is filled with zeros after a switch
				}
				start, record = le.Uint64(page[8:])+uint64(offset), record[:0] // offset is within the page
			}

			n := min(remaining, pageSize-offset)
			record = append(record, page[offset:offset+min(n, recordPrefix-len(record))]...)
			if remaining -= n; remaining == 0 && start != 0 {
				found.last, found.lastCommit = start, cmp.Or(commitTime(record), found.lastCommit)
			}
			offset += (n + 7) &^ 7
		}
	}

	return found, nil
}

// commitTime returns the time in a commit record, and zero for any other record.
func commitTime(record []byte) time.Time {
	if len(record) < recordHeader || record[17] != transactionManager {
		return time.Time{}
	}
	if operation := record[16] & operationMask; operation != operationCommit && operation != operationCommitPrepared {
		return time.Time{}
	}
	for offset := recordHeader; offset < len(record) && commitHeaders[record[offset]] > 0; {
		id := record[offset]
		if offset += commitHeaders[id]; id >= 254 && offset+8 <= len(record) {
			microseconds := int64(binary.LittleEndian.Uint64(record[offset:])) // the timestamp is signed
			return time.UnixMicro(epoch*1e6 + microseconds).UTC()
		}
	}
	return time.Time{}
}
