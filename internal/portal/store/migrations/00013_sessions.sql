-- +goose Up
-- Sessions on the hosts of isolated addons. The id is a hash of the cookie. A row with a challenge is a sign-in that the
-- browser has not completed yet, and its id is a hash of the one-time code.

CREATE TABLE sessions (
    id        TEXT   NOT NULL PRIMARY KEY,
    addon_uid TEXT   NOT NULL,
    subject   TEXT   NOT NULL,
    claims    TEXT   NOT NULL,
    challenge TEXT   NOT NULL,
    return_to TEXT   NOT NULL,
    expires   BIGINT NOT NULL
);
CREATE INDEX sessions_subject ON sessions (subject);
CREATE INDEX sessions_expires ON sessions (expires);

-- The public keys of the tokens that isolated addons receive. Private keys never leave a replica's memory.
CREATE TABLE public_keys (
    id      TEXT   NOT NULL PRIMARY KEY,
    jwk     TEXT   NOT NULL,
    expires BIGINT NOT NULL
);

-- +goose Down
DROP TABLE public_keys;
DROP TABLE sessions;
