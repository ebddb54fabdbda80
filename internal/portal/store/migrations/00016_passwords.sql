-- +goose Up
-- Passwords for clients that are not browsers. Each is random, so its SHA-256 hash is enough.

CREATE TABLE passwords (
    hash      TEXT   NOT NULL PRIMARY KEY,
    id        TEXT   NOT NULL,
    user_id   TEXT   NOT NULL,
    addon     TEXT   NOT NULL,
    addon_uid TEXT   NOT NULL,
    name      TEXT   NOT NULL,
    created   BIGINT NOT NULL,
    used      BIGINT NOT NULL
);
CREATE INDEX passwords_user ON passwords (user_id);

-- +goose Down
DROP TABLE passwords;
