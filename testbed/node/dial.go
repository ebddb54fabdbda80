package node

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"runtime"

	"golang.org/x/sys/unix"
)

// Dial connects from inside the node's network. It resolves fully qualified names with the node's DNS server.
func (n *Node) Dial(ctx context.Context, network, address string) (conn net.Conn, err error) {
	b := n.boot.Load()
	if b == nil {
		return nil, errors.New("the node is down")
	}
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	if net.ParseIP(host) == nil {
		resolver := net.Resolver{PreferGo: true, Dial: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return n.Dial(ctx, network, nodeIP+":53")
		}}
		ips, err := resolver.LookupIP(ctx, "ip4", host+".")
		if err != nil {
			return nil, err
		}
		host = ips[0].String()
	}
	err = b.inNetwork(func() (err error) {
		// With a single IP address, the dialer creates the socket on the calling thread.
		conn, err = new(net.Dialer).DialContext(ctx, network, net.JoinHostPort(host, port))
		return err
	})
	if err == nil && network != "udp" {
		return closeWith(b.ctx, conn), nil
	}
	return conn, err
}

// boundConn is closed when its node is killed. An open socket would keep the network namespace alive.
type boundConn struct {
	net.Conn
	release func() bool
}

func closeWith(ctx context.Context, conn net.Conn) net.Conn {
	return boundConn{conn, context.AfterFunc(ctx, func() { conn.Close() })}
}

func (c boundConn) Close() error {
	c.release()
	return c.Conn.Close()
}

// inNetwork calls f on a thread in the node's network namespace. Sockets that f creates stay in it.
func (b *boot) inNetwork(f func() error) error {
	select {
	case <-b.exited: // the PID may belong to another process by now
		return errors.New("the node stopped")
	default:
	}
	node, err := os.Open(fmt.Sprintf("/proc/%d/ns/net", b.pid))
	if err != nil {
		return err
	}
	defer node.Close()
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	host, err := os.Open("/proc/thread-self/ns/net")
	if err != nil {
		return err
	}
	defer host.Close()
	if err := unix.Setns(int(node.Fd()), unix.CLONE_NEWNET); err != nil {
		return fmt.Errorf("enter the node's network: %w", err)
	}
	defer func() {
		if err := unix.Setns(int(host.Fd()), unix.CLONE_NEWNET); err != nil {
			panic(fmt.Sprint("leave the node's network: ", err)) // other goroutines would use this thread
		}
	}()
	return f()
}

// Listen listens on a TCP address in the node's network. Close the listener before the node stops.
func (n *Node) Listen(ctx context.Context, address string) (listener net.Listener, err error) {
	b := n.boot.Load()
	if b == nil {
		return nil, errors.New("the node is down")
	}
	err = b.inNetwork(func() (err error) {
		listener, err = new(net.ListenConfig).Listen(ctx, "tcp", address)
		return err
	})
	return listener, err
}
