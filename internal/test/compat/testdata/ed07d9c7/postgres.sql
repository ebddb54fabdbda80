CREATE FUNCTION public.zae_credentials_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
		UPDATE change_counter SET number = number + 1;
		INSERT INTO changes (number, user_id) SELECT number, OLD.user_id FROM change_counter;
		DELETE FROM changes WHERE number = (SELECT number FROM change_counter) - 10000; RETURN NULL; END $$;
CREATE FUNCTION public.zae_passwords_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
		UPDATE change_counter SET number = number + 1;
		INSERT INTO changes (number, user_id) SELECT number, OLD.user_id FROM change_counter;
		DELETE FROM changes WHERE number = (SELECT number FROM change_counter) - 10000; RETURN NULL; END $$;
CREATE FUNCTION public.zae_sessions_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
		UPDATE change_counter SET number = number + 1;
		INSERT INTO changes (number, user_id) SELECT number, OLD.user_id FROM change_counter;
		DELETE FROM changes WHERE number = (SELECT number FROM change_counter) - 10000; RETURN NULL; END $$;
CREATE FUNCTION public.zae_users_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
		UPDATE change_counter SET number = number + 1;
		INSERT INTO changes (number, user_id) SELECT number, OLD.id FROM change_counter;
		DELETE FROM changes WHERE number = (SELECT number FROM change_counter) - 10000; RETURN NULL; END $$;
CREATE TABLE public.addons (
    key text NOT NULL,
    source text NOT NULL,
    chart_ref text DEFAULT ''::text NOT NULL,
    chart_version text DEFAULT ''::text NOT NULL,
    chart_digest text DEFAULT ''::text NOT NULL,
    address text DEFAULT ''::text NOT NULL,
    title text DEFAULT ''::text NOT NULL,
    version text DEFAULT ''::text NOT NULL,
    manifest text NOT NULL,
    registered_at bigint NOT NULL,
    CONSTRAINT addons_source_check CHECK ((source = ANY (ARRAY['chart'::text, 'address'::text])))
);
CREATE TABLE public.addresses (
    address text NOT NULL,
    owner text NOT NULL,
    since bigint NOT NULL,
    assigned bigint NOT NULL
);
CREATE TABLE public.apps (
    key text NOT NULL,
    addon text,
    proxy_key text NOT NULL,
    proxy_url text NOT NULL,
    base_url text NOT NULL,
    title text DEFAULT ''::text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    icon text DEFAULT ''::text NOT NULL
);
CREATE TABLE public.audit (
    id bigint NOT NULL,
    at bigint NOT NULL,
    subject text NOT NULL,
    client text NOT NULL,
    username text DEFAULT ''::text NOT NULL,
    verb text NOT NULL,
    addon text DEFAULT ''::text NOT NULL,
    outcome text NOT NULL,
    code text DEFAULT ''::text NOT NULL,
    status bigint DEFAULT 0 NOT NULL,
    trace text DEFAULT ''::text NOT NULL,
    changes text DEFAULT '{}'::text NOT NULL
);
CREATE TABLE public.change_counter (
    number bigint NOT NULL
);
CREATE TABLE public.changes (
    number bigint NOT NULL,
    user_id text NOT NULL
);
CREATE TABLE public.components (
    addon text NOT NULL,
    name text NOT NULL,
    workload text NOT NULL,
    role text NOT NULL,
    summary text DEFAULT ''::text NOT NULL,
    topics text DEFAULT '[]'::text NOT NULL,
    ord bigint NOT NULL,
    CONSTRAINT components_role_check CHECK ((role = ANY (ARRAY['primary'::text, 'required'::text, 'optional'::text])))
);
CREATE TABLE public.credentials (
    id text NOT NULL,
    hash text,
    kind text NOT NULL,
    user_id text NOT NULL,
    name text NOT NULL,
    client text NOT NULL,
    role text NOT NULL,
    addons text NOT NULL,
    created bigint NOT NULL,
    used bigint NOT NULL,
    expires bigint NOT NULL
);
CREATE TABLE public.identities (
    id text NOT NULL,
    subject text NOT NULL,
    user_id text NOT NULL
);
CREATE TABLE public.oidc_grants (
    code text NOT NULL,
    token text,
    addon_uid text NOT NULL,
    session_id text NOT NULL,
    request text NOT NULL,
    created bigint NOT NULL,
    expires bigint NOT NULL
);
CREATE TABLE public.oidc_keys (
    id text NOT NULL,
    encrypted text NOT NULL
);
CREATE TABLE public.passwords (
    hash text NOT NULL,
    id text NOT NULL,
    user_id text NOT NULL,
    addon text NOT NULL,
    addon_uid text NOT NULL,
    name text NOT NULL,
    created bigint NOT NULL,
    used bigint NOT NULL
);
CREATE TABLE public.public_keys (
    id text NOT NULL,
    jwk text NOT NULL,
    expires bigint NOT NULL
);
CREATE TABLE public.registration_attempts (
    addon text NOT NULL,
    revision text NOT NULL,
    registered bigint NOT NULL,
    since bigint NOT NULL,
    CONSTRAINT registration_attempts_registered_check CHECK ((registered = ANY (ARRAY[(0)::bigint, (1)::bigint])))
);
CREATE TABLE public.registration_errors (
    addon text NOT NULL,
    message text NOT NULL,
    since bigint NOT NULL
);
CREATE TABLE public.requests (
    id text NOT NULL,
    fingerprint text NOT NULL,
    attempt text NOT NULL,
    suffix text NOT NULL,
    busy_until bigint NOT NULL,
    expires bigint NOT NULL,
    answer text DEFAULT ''::text NOT NULL
);
CREATE TABLE public.role_clients (
    client text NOT NULL
);
CREATE TABLE public.sessions (
    id text NOT NULL,
    addon_uid text NOT NULL,
    subject text NOT NULL,
    claims text NOT NULL,
    challenge text NOT NULL,
    return_to text NOT NULL,
    expires bigint NOT NULL,
    user_id text DEFAULT ''::text NOT NULL,
    browser text DEFAULT ''::text NOT NULL,
    started bigint DEFAULT 0 NOT NULL,
    sign_in text DEFAULT ''::text NOT NULL,
    auth_time bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.slots (
    key text NOT NULL,
    addon text,
    app text NOT NULL,
    slot text NOT NULL,
    kind text DEFAULT ''::text NOT NULL,
    label text DEFAULT ''::text NOT NULL,
    icon text DEFAULT ''::text NOT NULL,
    url text DEFAULT ''::text NOT NULL,
    ord bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.tiles (
    key text NOT NULL,
    addon text,
    app text NOT NULL,
    title text DEFAULT ''::text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    icon text DEFAULT ''::text NOT NULL,
    target text NOT NULL,
    space_key text DEFAULT ''::text NOT NULL,
    space_title text DEFAULT ''::text NOT NULL,
    space_ord bigint DEFAULT 0 NOT NULL,
    ord bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.users (
    id text NOT NULL,
    issuer text NOT NULL,
    subject text NOT NULL,
    name text NOT NULL,
    name_key text,
    named bigint NOT NULL,
    assigned bigint NOT NULL,
    blocked bigint NOT NULL,
    block_changed bigint NOT NULL,
    successor text NOT NULL,
    revision bigint NOT NULL,
    search text NOT NULL,
    claims text NOT NULL,
    app_subject text DEFAULT ''::text NOT NULL,
    state text DEFAULT '{}'::text NOT NULL
);
CREATE TABLE public.zae_schema_version (
    id integer NOT NULL,
    version_id bigint NOT NULL,
    is_applied boolean NOT NULL,
    tstamp timestamp without time zone DEFAULT now() NOT NULL
);
ALTER TABLE public.zae_schema_version ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.zae_schema_version_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
INSERT INTO public.addons VALUES ('example', 'chart', 'oci://charts.example.org/example', '1.2.0', 'sha256:00', '', 'Bücher ''n'' 本', '4.1.0', '{"service":"example","kind":"addon","version":"4.1.0","ui":{"app":{"title":"Bücher ''n'' 本","description":"An example","icon":"puzzle"},"tiles":[{"key":"one","title":"One","target":"#/one"},{"key":"two","target":"/two"}],"slots":[{"key":"row","slot":"title.actions","kind":"link","label":"Go","url":"/portal/app/example/go"}]},"components":[{"name":"web","workload":"example","role":"primary"},{"name":"worker","workload":"example-worker","role":"required","topics":["example.done"]}]}', 1796126400000);
INSERT INTO public.addons VALUES ('radio', 'address', '', '', '', 'http://radio', 'Radio', '4.0.0', '{"service":"radio","kind":"addon","version":"4.0.0","ui":{"app":{"title":"Radio"}}}', 1796126400000);
INSERT INTO public.apps VALUES ('example', 'example', 'example', 'http://example', '/portal/app/example', 'Bücher ''n'' 本', 'An example', 'puzzle');
INSERT INTO public.apps VALUES ('radio', 'radio', 'radio', 'http://radio', '/portal/app/radio', 'Radio', '', '');
INSERT INTO public.apps VALUES ('manual', NULL, 'manual', 'http://manual', '/portal/app/manual', 'Manual', '', '');
INSERT INTO public.audit VALUES (1796126400000000, 1796126400000, 'subject', 'zae', 'admin', 'install', 'example', 'refused', 'conflict', 409, '0af7651916cd43dd8448eb211c80319c', '{"version":"1.2.0"}');
INSERT INTO public.change_counter VALUES (0);
INSERT INTO public.components VALUES ('example', 'web', 'example', 'primary', '', '[]', 0);
INSERT INTO public.components VALUES ('example', 'worker', 'example-worker', 'required', '', '["example.done"]', 1);
INSERT INTO public.components VALUES ('radio', 'radio', 'radio', 'primary', '', '[]', 0);
INSERT INTO public.registration_attempts VALUES ('example', 'sha256:00/1', 1, 1796126400000);
INSERT INTO public.registration_attempts VALUES ('broken', 'sha256:01/2', 0, 1796126400000);
INSERT INTO public.registration_errors VALUES ('broken', 'connection refused', 1796126400000);
INSERT INTO public.requests VALUES ('key', 'request', 'first', 'abcde', 1796126460000, 1796212800000, '{"name":"example"}');
INSERT INTO public.slots VALUES ('example.row', 'example', 'example', 'title.actions', 'link', 'Go', '', 'https://media.example.org/portal/app/example/go', 0);
INSERT INTO public.tiles VALUES ('addon.example.one', 'example', 'example', 'One', '', 'puzzle', '/portal/app/example/#/one', '', '', 0, 0);
INSERT INTO public.tiles VALUES ('addon.example.two', 'example', 'example', 'Bücher ''n'' 本', '', 'puzzle', '/portal/app/example/two', '', '', 0, 0);
INSERT INTO public.zae_schema_version VALUES (1, 0, true, '2026-12-31 03:31:49.772319');
INSERT INTO public.zae_schema_version VALUES (2, 1, true, '2026-12-31 03:31:49.792735');
INSERT INTO public.zae_schema_version VALUES (3, 10, true, '2026-12-31 03:31:49.843831');
INSERT INTO public.zae_schema_version VALUES (4, 11, true, '2026-12-31 03:31:49.849376');
INSERT INTO public.zae_schema_version VALUES (5, 12, true, '2026-12-31 03:31:49.861535');
INSERT INTO public.zae_schema_version VALUES (6, 13, true, '2026-12-31 03:31:49.865818');
INSERT INTO public.zae_schema_version VALUES (7, 14, true, '2026-12-31 03:31:49.889035');
INSERT INTO public.zae_schema_version VALUES (8, 15, true, '2026-12-31 03:31:49.920217');
INSERT INTO public.zae_schema_version VALUES (9, 16, true, '2026-12-31 03:31:49.942485');
INSERT INTO public.zae_schema_version VALUES (10, 17, true, '2026-12-31 03:31:49.958592');
INSERT INTO public.zae_schema_version VALUES (11, 18, true, '2026-12-31 03:31:50.031938');
SELECT pg_catalog.setval('public.zae_schema_version_id_seq', 11, true);
ALTER TABLE ONLY public.addons
    ADD CONSTRAINT addons_pkey PRIMARY KEY (key);
ALTER TABLE ONLY public.addresses
    ADD CONSTRAINT addresses_pkey PRIMARY KEY (address);
ALTER TABLE ONLY public.apps
    ADD CONSTRAINT apps_pkey PRIMARY KEY (key);
ALTER TABLE ONLY public.apps
    ADD CONSTRAINT apps_proxy_key_key UNIQUE (proxy_key);
ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.change_counter
    ADD CONSTRAINT change_counter_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.changes
    ADD CONSTRAINT changes_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.components
    ADD CONSTRAINT components_pkey PRIMARY KEY (addon, name);
ALTER TABLE ONLY public.components
    ADD CONSTRAINT components_workload_key UNIQUE (workload);
ALTER TABLE ONLY public.credentials
    ADD CONSTRAINT credentials_hash_key UNIQUE (hash);
ALTER TABLE ONLY public.credentials
    ADD CONSTRAINT credentials_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.identities
    ADD CONSTRAINT identities_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.oidc_grants
    ADD CONSTRAINT oidc_grants_pkey PRIMARY KEY (code);
ALTER TABLE ONLY public.oidc_grants
    ADD CONSTRAINT oidc_grants_token_key UNIQUE (token);
ALTER TABLE ONLY public.oidc_keys
    ADD CONSTRAINT oidc_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.passwords
    ADD CONSTRAINT passwords_pkey PRIMARY KEY (hash);
ALTER TABLE ONLY public.public_keys
    ADD CONSTRAINT public_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.registration_attempts
    ADD CONSTRAINT registration_attempts_pkey PRIMARY KEY (addon);
ALTER TABLE ONLY public.registration_errors
    ADD CONSTRAINT registration_errors_pkey PRIMARY KEY (addon);
ALTER TABLE ONLY public.requests
    ADD CONSTRAINT requests_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.role_clients
    ADD CONSTRAINT role_clients_pkey PRIMARY KEY (client);
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.slots
    ADD CONSTRAINT slots_pkey PRIMARY KEY (key);
ALTER TABLE ONLY public.tiles
    ADD CONSTRAINT tiles_pkey PRIMARY KEY (key);
ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_name_key_key UNIQUE (name_key);
ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.zae_schema_version
    ADD CONSTRAINT zae_schema_version_pkey PRIMARY KEY (id);
CREATE INDEX apps_addon ON public.apps USING btree (addon);
CREATE INDEX audit_addon ON public.audit USING btree (addon, id);
CREATE INDEX audit_outcome ON public.audit USING btree (outcome, id);
CREATE INDEX credentials_kind ON public.credentials USING btree (kind);
CREATE INDEX credentials_user ON public.credentials USING btree (user_id);
CREATE INDEX identities_subject ON public.identities USING btree (subject);
CREATE INDEX oidc_grants_expires ON public.oidc_grants USING btree (expires);
CREATE INDEX oidc_grants_session ON public.oidc_grants USING btree (session_id);
CREATE INDEX passwords_user ON public.passwords USING btree (user_id);
CREATE INDEX requests_expires ON public.requests USING btree (expires);
CREATE INDEX sessions_browser ON public.sessions USING btree (browser);
CREATE INDEX sessions_expires ON public.sessions USING btree (expires);
CREATE INDEX sessions_subject ON public.sessions USING btree (subject);
CREATE INDEX sessions_user ON public.sessions USING btree (user_id);
CREATE INDEX slots_addon ON public.slots USING btree (addon);
CREATE INDEX slots_app ON public.slots USING btree (app);
CREATE INDEX tiles_addon ON public.tiles USING btree (addon);
CREATE INDEX tiles_app ON public.tiles USING btree (app);
CREATE INDEX users_app_subject ON public.users USING btree (app_subject);
CREATE INDEX users_blocked ON public.users USING btree (blocked);
CREATE INDEX users_search ON public.users USING btree (search, id);
CREATE INDEX users_subject ON public.users USING btree (subject);
CREATE INDEX users_successor ON public.users USING btree (successor);
CREATE CONSTRAINT TRIGGER zae_changed AFTER DELETE OR UPDATE ON public.credentials DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (true) EXECUTE FUNCTION public.zae_credentials_changed();
CREATE CONSTRAINT TRIGGER zae_changed AFTER DELETE OR UPDATE ON public.passwords DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (true) EXECUTE FUNCTION public.zae_passwords_changed();
CREATE CONSTRAINT TRIGGER zae_changed AFTER DELETE OR UPDATE ON public.sessions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((old.challenge = ''::text)) EXECUTE FUNCTION public.zae_sessions_changed();
CREATE CONSTRAINT TRIGGER zae_changed AFTER DELETE OR UPDATE ON public.users DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (true) EXECUTE FUNCTION public.zae_users_changed();
ALTER TABLE ONLY public.apps
    ADD CONSTRAINT apps_addon_fkey FOREIGN KEY (addon) REFERENCES public.addons(key) ON DELETE CASCADE;
ALTER TABLE ONLY public.components
    ADD CONSTRAINT components_addon_fkey FOREIGN KEY (addon) REFERENCES public.addons(key) ON DELETE CASCADE;
ALTER TABLE ONLY public.slots
    ADD CONSTRAINT slots_addon_fkey FOREIGN KEY (addon) REFERENCES public.addons(key) ON DELETE CASCADE;
ALTER TABLE ONLY public.slots
    ADD CONSTRAINT slots_app_fkey FOREIGN KEY (app) REFERENCES public.apps(key) ON DELETE CASCADE;
ALTER TABLE ONLY public.tiles
    ADD CONSTRAINT tiles_addon_fkey FOREIGN KEY (addon) REFERENCES public.addons(key) ON DELETE CASCADE;
ALTER TABLE ONLY public.tiles
    ADD CONSTRAINT tiles_app_fkey FOREIGN KEY (app) REFERENCES public.apps(key) ON DELETE CASCADE;
