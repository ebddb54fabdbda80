package loadgen

import (
	"testing"
	"time"
)

func TestHeldTime_CountsOverlapsOnce(t *testing.T) {
	start := time.Now()
	request := func(sent, took time.Duration) Response {
		return Response{Sent: start.Add(sent * time.Millisecond), Took: took * time.Millisecond}
	}
	responses := []Response{
		request(0, 5),
		request(1500, 1000), request(1000, 2000), request(2500, 600), // held from 1000 to 3100
		request(4000, 5),
		request(5000, 400),
	}
	if got, want := heldTime(responses), 2500*time.Millisecond; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
