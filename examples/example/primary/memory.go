package main

import (
	"context"
	"slices"
	"sync"
	"time"
)

// noteStore is a Database or a Memory.
type noteStore interface {
	list(ctx context.Context) ([]Note, error)
	add(ctx context.Context, text, author string) (Note, error)
}

// Memory keeps the newest notes until the process exits.
type Memory struct {
	mu     sync.Mutex
	lastID int64
	notes  []Note // newest first
}

func (m *Memory) list(context.Context) ([]Note, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return append([]Note{}, m.notes...), nil
}

func (m *Memory) add(_ context.Context, text, author string) (Note, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.lastID++
	note := Note{ID: m.lastID, Text: text, Author: author, CreatedAt: time.Now()}
	m.notes = slices.Insert(m.notes, 0, note)
	m.notes = m.notes[:min(len(m.notes), listLimit)]
	return note, nil
}
