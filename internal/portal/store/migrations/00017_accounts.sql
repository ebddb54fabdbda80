-- +goose Up
-- A row of users becomes an account. Its id, issuer and subject remain those of its first identity. Replicas of the
-- previous release leave the new columns unchanged, and the defaults mean what that release assumed.
ALTER TABLE users ADD COLUMN app_subject TEXT NOT NULL DEFAULT '';
ALTER TABLE users ADD COLUMN state TEXT NOT NULL DEFAULT '{}';
CREATE INDEX users_app_subject ON users (app_subject);
CREATE INDEX users_subject ON users (subject);
CREATE INDEX users_blocked ON users (blocked);

-- The later identities of accounts.
CREATE TABLE identities (
    id      TEXT NOT NULL PRIMARY KEY,
    subject TEXT NOT NULL,
    user_id TEXT NOT NULL
);
CREATE INDEX identities_subject ON identities (subject);

-- The email addresses that applications may have received, without case. owner is an OpenID Connect subject.
CREATE TABLE addresses (
    address  TEXT   NOT NULL PRIMARY KEY,
    owner    TEXT   NOT NULL,
    since    BIGINT NOT NULL,
    assigned BIGINT NOT NULL
);

-- Sign-ins and API tokens. hash is NULL for a sign-in that uses only the provider's tokens.
CREATE TABLE credentials (
    id      TEXT   NOT NULL PRIMARY KEY,
    hash    TEXT   UNIQUE,
    kind    TEXT   NOT NULL,
    user_id TEXT   NOT NULL,
    name    TEXT   NOT NULL,
    client  TEXT   NOT NULL,
    role    TEXT   NOT NULL,
    addons  TEXT   NOT NULL,
    created BIGINT NOT NULL,
    used    BIGINT NOT NULL,
    expires BIGINT NOT NULL
);
CREATE INDEX credentials_user ON credentials (user_id);
CREATE INDEX credentials_kind ON credentials (kind);

ALTER TABLE sessions ADD COLUMN sign_in TEXT NOT NULL DEFAULT '';
ALTER TABLE sessions ADD COLUMN auth_time BIGINT NOT NULL DEFAULT 0;

-- The accounts whose rows have changed. The triggers of the next migration, in changes.go, write both tables.
CREATE TABLE changes (
    number  BIGINT NOT NULL PRIMARY KEY,
    user_id TEXT   NOT NULL
);
CREATE TABLE change_counter (
    number BIGINT NOT NULL PRIMARY KEY
);
INSERT INTO change_counter (number) VALUES (0);

-- +goose Down
DROP TABLE change_counter;
DROP TABLE changes;
ALTER TABLE sessions DROP COLUMN auth_time;
ALTER TABLE sessions DROP COLUMN sign_in;
DROP TABLE credentials;
DROP TABLE addresses;
DROP TABLE identities;
DROP INDEX users_blocked;
DROP INDEX users_subject;
DROP INDEX users_app_subject;
ALTER TABLE users DROP COLUMN state;
ALTER TABLE users DROP COLUMN app_subject;
