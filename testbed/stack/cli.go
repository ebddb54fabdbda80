package stack

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"regexp"
	"strings"
)

// Result is the outcome of a CLI command.
type Result struct {
	Args           []string
	Exit           int
	Stdout, Stderr string
}

// String formats the result for failure messages.
func (r Result) String() string {
	return fmt.Sprintf("zae %s\nexit %d\n--- stdout\n%s--- stderr\n%s", strings.Join(r.Args, " "), r.Exit, r.Stdout, r.Stderr)
}

// Call describes a CLI command.
type Call struct {
	Args  []string
	Env   []string // added to Stack.Env
	Stdin string
	// Echo, if set, receives stdout and stderr as they are written. Only a shared pipe keeps their order, so
	// Result.Stdout then has both.
	Echo io.Writer
}

// Zae runs the CLI without a terminal. A non-zero exit code is not an error.
func (s *Stack) Zae(ctx context.Context, c Call) (Result, error) {
	cmd := exec.CommandContext(ctx, s.options.Zae, c.Args...)
	cmd.Env = append(s.Env(), c.Env...)
	cmd.Stdin = strings.NewReader(c.Stdin)
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if c.Echo != nil {
		cmd.Stdout = io.MultiWriter(&stdout, c.Echo)
		cmd.Stderr = cmd.Stdout
	}
	err := cmd.Run()
	r := Result{Args: c.Args, Stdout: stdout.String(), Stderr: stderr.String(), Exit: cmd.ProcessState.ExitCode()}
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		return r, err
	}
	return r, nil
}

var userCode = regexp.MustCompile(`\b[A-Z0-9]{4}-[A-Z0-9]{4}\b`)

// Login runs zae login --device and approves the printed code as user.
func (s *Stack) Login(ctx context.Context, user string, echo io.Writer) (Result, error) {
	return s.LoginWith(ctx, []string{"login", "--device", "--url", s.URL}, user, echo)
}

// LoginWith is like Login for any command line that prints a device code.
func (s *Stack) LoginWith(ctx context.Context, args []string, user string, echo io.Writer) (Result, error) {
	cmd := exec.CommandContext(ctx, s.options.Zae, args...)
	cmd.Env = s.Env()
	var stdout bytes.Buffer
	cmd.Stdout = &stdout
	pipe, err := cmd.StderrPipe()
	if err != nil {
		return Result{}, err
	}
	if err := cmd.Start(); err != nil {
		return Result{}, err
	}
	var stderr strings.Builder
	approved := false
	var approval error
	lines := bufio.NewScanner(pipe)
	for lines.Scan() {
		fmt.Fprintln(&stderr, lines.Text())
		if echo != nil {
			fmt.Fprintln(echo, lines.Text())
		}
		if code := userCode.FindString(lines.Text()); code != "" && !approved {
			approved = true
			if approval = s.Bed.ApproveDevice(ctx, code, user); approval != nil {
				_ = cmd.Process.Kill() // it would wait for the approval until the code expires
			}
		}
	}
	err = cmd.Wait()
	if echo != nil && stdout.Len() > 0 {
		fmt.Fprint(echo, stdout.String())
	}
	r := Result{Args: args, Stdout: stdout.String(), Stderr: stderr.String(), Exit: cmd.ProcessState.ExitCode()}
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		return r, err
	}
	return r, approval
}
