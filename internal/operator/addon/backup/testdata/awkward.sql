-- Run as the application's user. The roles reports and "odd role" exist.
CREATE EXTENSION citext;
CREATE SCHEMA wiki;
CREATE SCHEMA "Sales, 1";

-- A function that calls another without its schema.
CREATE FUNCTION fold(text) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT lower($1)';
CREATE FUNCTION slug(text) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT fold($1)';
CREATE TABLE wiki.pages (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, title citext, path text GENERATED ALWAYS AS (slug(title)) STORED);
INSERT INTO wiki.pages (title) VALUES ('A'), ('Größe');
SELECT 'CREATE INDEX ON wiki.pages (slug(title))' WHERE current_setting('server_version_num')::int < 170000 \gexec

-- Rows and bodies that look like statements.
CREATE TABLE "Sales, 1".lines (line text);
INSERT INTO "Sales, 1".lines VALUES ('COMMIT;'), ('\.'), ('-- Name: x; Type: ACL; Schema: -; Owner: -'), ('--'), (''),
	('GRANT ALL ON x TO y;'), (''), ('SET row_security = off;'), (repeat('ü', 100000));
CREATE PROCEDURE flush() LANGUAGE plpgsql AS $$BEGIN
GRANT SELECT ON wiki.pages TO reports;
COMMIT;
END$$;
CREATE TABLE tags (page int REFERENCES wiki.pages) PARTITION BY HASH (page);
CREATE TABLE tags_0 PARTITION OF tags FOR VALUES WITH (MODULUS 1, REMAINDER 0);
INSERT INTO tags VALUES (1);
CREATE MATERIALIZED VIEW shares AS SELECT 10 / count(*) AS share FROM wiki.pages;
CREATE SEQUENCE tickets;
SELECT setval('tickets', 41), lo_from_bytea(4711, 'large');

GRANT USAGE ON SCHEMA wiki TO reports;
GRANT SELECT ON wiki.pages TO reports WITH GRANT OPTION;
GRANT UPDATE (title) ON wiki.pages TO "odd role";
GRANT SELECT ON LARGE OBJECT 4711 TO reports;
REVOKE DELETE ON tags FROM CURRENT_USER;
ALTER DEFAULT PRIVILEGES IN SCHEMA wiki GRANT SELECT ON TABLES TO reports;
CREATE FUNCTION purge() RETURNS void SECURITY DEFINER LANGUAGE sql AS 'DELETE FROM wiki.pages';
REVOKE ALL ON FUNCTION purge FROM PUBLIC;
ALTER TABLE wiki.pages ENABLE ROW LEVEL SECURITY;
CREATE POLICY published ON wiki.pages TO reports USING (id = 1);

ALTER DATABASE app SET search_path = wiki, "Sales, 1", public;
ALTER DATABASE app SET timezone = 'Asia/Tokyo';
ALTER ROLE app SET timezone = 'Europe/Berlin';
ALTER ROLE app IN DATABASE app SET work_mem = '7MB';
