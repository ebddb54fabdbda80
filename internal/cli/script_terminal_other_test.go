//go:build !linux

package cli

import (
	"errors"
	"os"
)

func openTerminal(int) (master, slave *os.File, err error) {
	return nil, nil, errors.New("scripts with a terminal need Linux")
}
