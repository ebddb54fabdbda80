package main

import (
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"unicode/utf8"
)

const maxNoteLength = 500

// notesAPI serves a public notice board: anyone can read it, and signed-in users can add to it.
type notesAPI struct {
	db   noteStore
	auth *authenticator
	log  *slog.Logger
}

func (api *notesAPI) list(w http.ResponseWriter, r *http.Request) {
	notes, err := api.db.list(r.Context())
	if err != nil {
		api.databaseError(w, err)
		return
	}
	writeJSON(w, http.StatusOK, map[string][]Note{"notes": notes})
}

func (api *notesAPI) add(w http.ResponseWriter, r *http.Request) {
	author, err := api.auth.user(r)
	if errors.Is(err, errUnauthenticated) {
		w.Header().Set("WWW-Authenticate", "Bearer")
		writeError(w, http.StatusUnauthorized, err.Error())
		return
	}
	if err != nil {
		api.log.Error("cannot verify a token", "error", err)
		writeError(w, http.StatusServiceUnavailable, "cannot verify the token: the issuer is unavailable")
		return
	}
	var in struct {
		Text string `json:"text"`
	}
	err = json.NewDecoder(http.MaxBytesReader(w, r.Body, 16<<10)).Decode(&in)
	text := strings.TrimSpace(in.Text)
	// PostgreSQL cannot store NUL in a text column.
	if err != nil || text == "" || utf8.RuneCountInString(text) > maxNoteLength || strings.ContainsRune(text, 0) {
		writeError(w, http.StatusBadRequest, `the body must be {"text": "…"} with 1 to 500 characters`)
		return
	}
	note, err := api.db.add(r.Context(), text, author)
	if err != nil {
		api.databaseError(w, err)
		return
	}
	api.log.Info("note added", "id", note.ID)
	writeJSON(w, http.StatusCreated, note)
}

func (api *notesAPI) databaseError(w http.ResponseWriter, err error) {
	api.log.Error("database query failed", "error", err)
	_, summary := diagnose(err)
	writeError(w, http.StatusServiceUnavailable, summary)
}

func writeError(w http.ResponseWriter, status int, message string) {
	writeJSON(w, status, map[string]string{"error": message})
}
