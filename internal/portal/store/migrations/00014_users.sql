-- +goose Up
-- One row per issuer and subject. name_key is the name without case, or NULL while the user has none.

CREATE TABLE users (
    id            TEXT   NOT NULL PRIMARY KEY,
    issuer        TEXT   NOT NULL,
    subject       TEXT   NOT NULL,
    name          TEXT   NOT NULL,
    name_key      TEXT   UNIQUE,
    named         BIGINT NOT NULL,
    assigned      BIGINT NOT NULL,
    blocked       BIGINT NOT NULL,
    block_changed BIGINT NOT NULL,
    successor     TEXT   NOT NULL,
    revision      BIGINT NOT NULL,
    search        TEXT   NOT NULL,
    claims        TEXT   NOT NULL
);
CREATE INDEX users_successor ON users (successor);
CREATE INDEX users_search ON users (search, id);

-- The provider's clients whose tokens have had the role claim.
CREATE TABLE role_clients (
    client TEXT NOT NULL PRIMARY KEY
);

-- The server links existing sessions to their users, because only it knows the issuer. The columns subject and claims
-- remain for replicas of the previous release during a rollout.
ALTER TABLE sessions ADD COLUMN user_id TEXT NOT NULL DEFAULT '';
ALTER TABLE sessions ADD COLUMN browser TEXT NOT NULL DEFAULT '';
ALTER TABLE sessions ADD COLUMN started BIGINT NOT NULL DEFAULT 0;
CREATE INDEX sessions_user ON sessions (user_id);
CREATE INDEX sessions_browser ON sessions (browser);

-- +goose Down
DELETE FROM sessions WHERE claims = '';
DROP INDEX sessions_browser;
DROP INDEX sessions_user;
ALTER TABLE sessions DROP COLUMN started;
ALTER TABLE sessions DROP COLUMN browser;
ALTER TABLE sessions DROP COLUMN user_id;
DROP TABLE role_clients;
DROP TABLE users;
