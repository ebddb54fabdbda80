-- +goose Up
-- Writes sent with an Idempotency-Key. Holds no input values and no hashes of secrets.

CREATE TABLE requests (
    id          TEXT   NOT NULL PRIMARY KEY,
    fingerprint TEXT   NOT NULL,
    attempt     TEXT   NOT NULL,
    suffix      TEXT   NOT NULL,
    busy_until  BIGINT NOT NULL,
    expires     BIGINT NOT NULL,
    answer      TEXT   NOT NULL DEFAULT ''
);
CREATE INDEX requests_expires ON requests (expires);

-- +goose Down
DROP TABLE requests;
