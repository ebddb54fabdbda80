package main

import (
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"time"
)

// schemaFile is what the migration of this version creates, or "" if the version needs nothing.
func schemaFile() string {
	if os.Getenv("SCHEMA") == "" {
		return ""
	}
	return filepath.Join(os.Getenv("SCHEMA"), os.Getenv("VERSION"))
}

// migrate takes $DURATION, and then creates the file unless $FAILS is "true".
func migrate() error {
	duration, err := time.ParseDuration(os.Getenv("DURATION"))
	if err != nil {
		return err
	}
	time.Sleep(duration)

	if os.Getenv("FAILS") == "true" {
		return errors.New("the column cannot be added")
	}
	if schemaFile() == "" {
		return nil
	}
	return os.WriteFile(schemaFile(), nil, 0o600)
}

// requireSchema fails each request until the migration of this version has run.
func requireSchema(next http.Handler) http.Handler {
	if schemaFile() == "" {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, err := os.Stat(schemaFile()); err != nil {
			http.Error(w, "the migration has not run: "+err.Error(), http.StatusInternalServerError)
			return
		}
		next.ServeHTTP(w, r)
	})
}
