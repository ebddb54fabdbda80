-- +goose Up
-- The revision of each chart addon that was last tried, and whether its manifest was registered. There is no foreign
-- key, because the addon may never have been registered.

CREATE TABLE registration_attempts (
    addon      TEXT   NOT NULL PRIMARY KEY,
    revision   TEXT   NOT NULL,
    registered BIGINT NOT NULL CHECK (registered IN (0, 1)),
    since      BIGINT NOT NULL
);

-- +goose Down
DROP TABLE registration_attempts;
