-- +goose Up
-- One row per authorization code. code and token are hashes, and token is NULL until the code is redeemed.

CREATE TABLE oidc_grants (
    code       TEXT   NOT NULL PRIMARY KEY,
    token      TEXT   UNIQUE,
    addon_uid  TEXT   NOT NULL,
    session_id TEXT   NOT NULL,
    request    TEXT   NOT NULL,
    created    BIGINT NOT NULL,
    expires    BIGINT NOT NULL
);
CREATE INDEX oidc_grants_session ON oidc_grants (session_id);
CREATE INDEX oidc_grants_expires ON oidc_grants (expires);

-- The signing key, encrypted with a key that is stored in the cluster. id is a hash of that key.
CREATE TABLE oidc_keys (
    id        TEXT NOT NULL PRIMARY KEY,
    encrypted TEXT NOT NULL
);

-- +goose Down
DROP TABLE oidc_keys;
DROP TABLE oidc_grants;
