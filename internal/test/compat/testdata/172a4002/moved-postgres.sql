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
CREATE TABLE public.zae_move (
    state text NOT NULL,
    service_uid text NOT NULL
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
INSERT INTO public.addons VALUES ('notes', 'chart', 'oci://charts.example.org/charts/example', '1.2.0', 'sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', '', 'Example', '', '{"service":"notes","ui":{"app":{"title":"Example"},"console":true},"declared":true}', 1798687428851);
INSERT INTO public.addons VALUES ('wiki', 'chart', 'oci://charts.example.org/charts/example', '1.2.0', 'sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', '', 'Example', '', '{"service":"wiki","ui":{"app":{"title":"Example"},"console":true},"declared":true}', 1798687428850);
INSERT INTO public.apps VALUES ('notes', 'notes', 'notes', 'http://notes', 'https://notes.apps.example.org', 'Example', '', '');
INSERT INTO public.apps VALUES ('wiki', 'wiki', 'wiki', 'http://wiki', 'https://wiki.apps.example.org', 'Example', '', '');
INSERT INTO public.audit VALUES (1798687428881556, 1798687428881, '5f0c', 'zae', 'admin', 'changeAccount', '', 'done', '', 200, 'e06d47971fe24936d314023d6fcd2a0b', '{"resource":"users/7d387c11818fbed14071","note":"add dev@example.org staff zaentrum-admin"}');
INSERT INTO public.audit VALUES (1798687431209251, 1798687431209, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', '', 'dev', 'choosePassword', '', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687433247557, 1798687433247, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'signIn', '', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687435265931, 1798687435265, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'signIn', '', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687435269495, 1798687435269, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'createToken', '', 'done', '', 200, 'c3eb65af646d155d160be0f7cfe1fdf5', '{"resource":"users/7d387c11818fbed14071","note":"admin token all (hwsvfhnbde)"}');
INSERT INTO public.audit VALUES (1798687435276746, 1798687435276, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'createToken', '', 'done', '', 200, '5353a3f164262a9166ab636eb0907df1', '{"resource":"users/7d387c11818fbed14071","note":"admin token ci (byhldnjfd5) for notes"}');
INSERT INTO public.audit VALUES (1798687435282947, 1798687435282, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'createToken', '', 'done', '', 200, '94ff3d630e2a87bcef544baabe493c32', '{"resource":"users/7d387c11818fbed14071","note":"admin token old (lji2md2r4j)"}');
INSERT INTO public.audit VALUES (1798687435291958, 1798687435291, '5f0c', 'zae', 'admin', 'revokeToken', '', 'done', '', 200, '5bc159a147b3082423500c9eb76ad381', '{"resource":"users/7d387c11818fbed14071","note":"admin token old (lji2md2r4j)"}');
INSERT INTO public.audit VALUES (1798687435424613, 1798687435424, '5f0c', 'zae', 'admin', 'changeAccount', '', 'done', '', 200, '9da01bf3e40e5c9ebad41d7f9baceee1', '{"resource":"users/ac1951ff5150abafc07e","note":"add guest@example.org staff"}');
INSERT INTO public.audit VALUES (1798687435476580, 1798687435476, 'of-a-connector', '', 'Connector-User', 'signIn', 'notes', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687435664252, 1798687435664, 'of-a-connector', 'zaentrum-web', 'Connector-User', 'createPassword', 'notes', 'done', '', 0, '', '{"note":"created ogplgnsm42 (phone)"}');
INSERT INTO public.audit VALUES (1798687435695584, 1798687435695, 'CiAwZTlhOGRhZGJhMzY2YTg4NWJjNzI4N2FiYWRhNTg2YRIFbG9jYWw', '', 'guest', 'signIn', 'notes', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687435715575, 1798687435715, 'CiAwZTlhOGRhZGJhMzY2YTg4NWJjNzI4N2FiYWRhNTg2YRIFbG9jYWw', 'zaentrum-web', 'guest', 'createPassword', 'notes', 'done', '', 0, '', '{"note":"created 6sl5gjennj (phone)"}');
INSERT INTO public.audit VALUES (1798687435727923, 1798687435727, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', '', 'dev', 'signIn', 'notes', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687435741582, 1798687435741, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'createPassword', 'notes', 'done', '', 0, '', '{"note":"created znc2allo4v (phone)"}');
INSERT INTO public.audit VALUES (1798687435752731, 1798687435752, '5f0c', 'zae', 'admin', 'patchUser', '', 'done', '', 200, 'cbf6ab600d3528bd7e04f83bbd6a9e90', '{"resource":"users/ac1951ff5150abafc07e","note":"block guest"}');
INSERT INTO public.change_counter VALUES (0);
INSERT INTO public.components VALUES ('notes', 'notes', 'notes', 'primary', '', '[]', 0);
INSERT INTO public.components VALUES ('wiki', 'wiki', 'wiki', 'primary', '', '[]', 0);
INSERT INTO public.credentials VALUES ('72f842c7481dec05', 'a8c3122cfadc48c34ec3fd10ab7e6429beeaea50a189f1cbe268a624797d1c70', 'sign-in', '7d387c11818fbed14071', 'Unknown program', 'zaentrum-web', '', '', 1798687433000, 1798687433230, 1801279433241);
INSERT INTO public.credentials VALUES ('4abb549ca2006710', '1896499f6cc5aaebf487098a16baef52e7ba4c088b7f395073b5db17813c7e59', 'sign-in', '7d387c11818fbed14071', 'Unknown program', 'zaentrum-web', '', '', 1798687435000, 1798687435257, 1801279435262);
INSERT INTO public.credentials VALUES ('hwsvfhnbde', '06b8c1c1ae5039b806c5e568f4302b239b1aedbbca5a3d5c2d44d860738d931e', 'token', '7d387c11818fbed14071', 'all', '', 'admin', '', 1798687435273, -62135596800000, 1806463435273);
INSERT INTO public.credentials VALUES ('byhldnjfd5', '9f34f1745fbea413b1ed22908743c2490fd6a1db4737162fffedf887362acaa2', 'token', '7d387c11818fbed14071', 'ci', '', 'admin', 'notes', 1798687435279, -62135596800000, 1806463435279);
INSERT INTO public.oidc_grants VALUES ('c76aad6a114d750d8b7637fbf73974c274209ac1692e4e5bdc7a1a10a0c32b5e', '19b3fbcabae29259ba851520d6646b5026b0d647f2c5aebd0431d486630566c4', 'a34bb5cb-dba5-4a51-8268-541046e306ab', 'xOnqHZ5SoQPAATZO4nafnV9cTuZkxYiWkQB5EIirwn0', 'code_challenge=&nonce=&redirect_uri=https%3A%2F%2Fnotes.apps.example.org%2Fcallback&scope=openid', 1798687435484, 1798716235651);
INSERT INTO public.oidc_grants VALUES ('30c0a7bf4afef3da09dbb6920a13d5d02b25f85b8721ef33a1a5323e2209b279', '486ef8866d9b28f3b4f71d17b0d04f00c8b974d25c1e14aefaf2c7a9912adab1', 'a34bb5cb-dba5-4a51-8268-541046e306ab', '3FYaKXp2PzVN-ArMKGbvxV0Kl9Ke4Cj1bflaWeHaPyU', 'code_challenge=&nonce=&redirect_uri=https%3A%2F%2Fnotes.apps.example.org%2Fcallback&scope=openid', 1798687435697, 1798716235701);
INSERT INTO public.oidc_grants VALUES ('90ae1f92be3bab9fadfc8c3e08bf7897f941cf5c2c2301a51d4c346f7a0403a7', 'a06888bb31cdc39143af4a621cd23db25998c943444288f31d63d977094ecac9', 'a34bb5cb-dba5-4a51-8268-541046e306ab', 'CZW3L-Wa3x68wXmLp0vc3sTV8u-SmAiIuciVOs76l3Y', 'code_challenge=&nonce=&redirect_uri=https%3A%2F%2Fnotes.apps.example.org%2Fcallback&scope=openid', 1798687435729, 1798716235731);
INSERT INTO public.oidc_keys VALUES ('ca9192b1006a069a546e2b3709c1b1e2172fa04cff72282a25c4777afe24b964', '{"protected":"eyJhbGciOiJkaXIiLCJlbmMiOiJBMjU2R0NNIn0","iv":"UyxfOLsnm99xook7","ciphertext":"TeXxfXSiFHh6VYFq5Gwm88r8yec4RH90CnIq5kvar764tFRh_a5nDcooaTfP-heIDEnM-07uJ3fxEiH5okRGECnWShSVtKCuuk8Wzk4Al5JlPHb5y5-tgtSKpML4vXmCGglDFVBamDvnBsx22Wg53LGXIK5vO10h_y4lZNNKOwMqSmNVVqdRitRBPzxMw65epXVuB5IUA_bjewZUC73BZUST-RlZ0B8RPRiU0xwJgzFOwSUhmUM1GA1YT4OQ97HCnGx2yjRQW172Ivh80ofRbwTj1oTyG2kQHDeuEOZ-90CoXPv_izBTOIJEy3qGq3xL3mym6exXBozsm7CS-mQB_f9wN4Q-UIX5keR7N0D8uedqMswqUaNqoWyGurMHUZvX_gPcMYSCe8nD_Ig7otiSovrMIQhHYInbf0smMlf47QKyhGK3x8F3Zni4q3mcsWJHsznAJaQYXCkEaBgnCzPNnLNcDJ8OtIoUWWvIdAqL188q9HvuC9cKhYBA83tkDpSWmpcYbYwMXXyAUHxYA3YMOFjlxffzkf48hoVgqIDM1LigSshQLdAq_shW3IVWbMzmkRXvpgc6CD6f0uPILYKkdCzyIezuYsxz9Xq_-5d1B0vdhi_LFQv-U2HloGu9eOg5YV_113EwJq9wnnmNcJyPjt6qyWhfW-EQ7Z8xzneAoHdFj_Hf8SfthiudCFol06qM6vjzsYEtjWnW2G3aVW4sioH3ce2st_3Obt57I95n210Lm3KpDok53QDGZqa23tJh8QZJmwUdWJFBA0Xfy_Yp6abOhUPrlNbYpxJ0c-yo0wZcELt032jOdeFbTYZzJNFx3xcV4KPu5oRYX28YR_qop5GGfbAD02De_xNUYj9_QeTwMrJ197egeNrPqgCdj9fsuXf2zdzOHQVooqV5eQYLs_eEM3Nc58BSilXpB98jD3ZA2i7_Q4ufFRO2DPPik-eYn6hkDZy_dgRcIubU4iEBL7m0roeprlF-L1CPfsPlCqTKJPH-D4dOb--6WPzAVuvTR8wdzXs2XgfuTeLTCkhITDdrR6Uw6sHg6YQT3J7VdMsR1FnA75wM5zdBdrCEtVKlJWrrg7FISbBlbrne45tbdpASer4O_WQ5cnPsSdfg3AzHFcDeM6_V4G3A9un4vtzYBTTOJdSgZDq2mSu5zNokR5UFUgcDYL26oke37pReUgOfoU-RfgZEslqGkaBt5wGvUiVH-JraqNJs-PYHx_zu5gCXud88ix47o-e_r1Z3uJKIrHL_NdzH_2XSPysnZRqVOYmONL_EnCgwRdfvlGVP9UJ2-pGMxdCn9FNW6NgYyXmnDCy7z9xflhBvpoL6ITf6vZHX2TTQRqJGmgiaX7xwLkhIfPwxiXZOk3nD-DDtOguUQKjZOgRjJgz6kyF9c0kWG1FAomlxlRHiFPvK9szaQdgyNDxics_e1hDE87PhhikGX_atZgJhJFSB1uWdfuezUX6-gu23KdEWLoVXS8lP81DAG3LUa8sPBvXRSXzD628FDdFQ0seRidujkQOtkD-KIv5rQCwq7XwVR1ZfKkfmB3YPMa4DFziJQRYNDYM2wpR-wB9bX51uLDXcb101P3h5_1ntH-NZHQMZ1wXwgur2vjBAVzN-Coh7l8zmBzikvQaUCxAGPoNYmbF18a8cUqM88Q_3LOVUI_zaeX5Q_Vn8NaBjCTNn03LB86Yya8VgkovUBqLA_ngS0eVMfOtcN7SOUBvsruUHkEiwT8kuprjWHAveJfVN-LftPMNdOw2vgljGUt-9eWyTOxpdwkPmdkTRkHTC-0moGZTQs-ul9ri59LjuFHZMAmfB4b3des3KI6ByS9nE-3uK6yanfo5ykgYKHwUw9XOaFv5FXwo1kWcQ0jYGL-ZcFY57X4UU9oWaV_A7k4aQsXBMCBaULIzgG5dIqkrCPcId_pPjopIdOfwszMv33cyj15NFk53Im9pMZOjOXHy0L39jNTgf6JDxjck8MYeG18CYr4aNkIYXmc-C8Vb23PPsGtSuvXZJZp1F2t-hIJPIA50EhcFy7MeHETxqTxyoR0v970YD7mpZtA3mzWuw7FHn_5LOvHyLUn7OlgKRCR486BDGb0nYX_UU0oqfypMTwPGrtY9G_hdlqRHSwLbkE2_lAaVa0Djk3pBsH6eMUOsxjmt3RfnCHe0S8LKVSfAfbMdNZ9IVlRp2U8QaufWWzICIg2THJxrBTXnFLA4fTDZBn_07ZManEvY","tag":"ScS3iTfpt22Hid9tA9VAvQ"}');
INSERT INTO public.passwords VALUES ('5793a5273e33ec99a931e23d36c036fe75d64a9e8097e2ae440f17c943cb2e1b', 'ogplgnsm42', '966f2f5b4905cd7947f1', 'notes', 'a34bb5cb-dba5-4a51-8268-541046e306ab', 'phone', 1798687435660, 0);
INSERT INTO public.passwords VALUES ('2398cbc1edea330f76fa9f7551f4ab3ba204472456bf79cb1773917dc888e94f', 'znc2allo4v', '7d387c11818fbed14071', 'notes', 'a34bb5cb-dba5-4a51-8268-541046e306ab', 'phone', 1798687435740, 0);
INSERT INTO public.registration_attempts VALUES ('notes', 'a34bb5cb-dba5-4a51-8268-541046e306ab/generation-1/sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 1, 1798687428857);
INSERT INTO public.registration_attempts VALUES ('wiki', '9a786dd3-c2b8-4906-8836-b42e20ffab9a/generation-1/sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 1, 1798687428868);
INSERT INTO public.role_clients VALUES ('zae');
INSERT INTO public.role_clients VALUES ('zaentrum-web');
INSERT INTO public.sessions VALUES ('xOnqHZ5SoQPAATZO4nafnV9cTuZkxYiWkQB5EIirwn0', 'a34bb5cb-dba5-4a51-8268-541046e306ab', 'of-a-connector', '', '', '', 1798716235468, '966f2f5b4905cd7947f1', '', 1798687435460, '', 0);
INSERT INTO public.sessions VALUES ('CZW3L-Wa3x68wXmLp0vc3sTV8u-SmAiIuciVOs76l3Y', 'a34bb5cb-dba5-4a51-8268-541046e306ab', 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', '', '', '', 1798716235726, '7d387c11818fbed14071', '', 1798687435722, '', 0);
INSERT INTO public.tiles VALUES ('addon.notes', 'notes', 'notes', 'Example', '', '', 'https://notes.apps.example.org', '', '', 0, 0);
INSERT INTO public.tiles VALUES ('addon.wiki', 'wiki', 'wiki', 'Example', '', '', 'https://wiki.apps.example.org', '', '', 0, 0);
INSERT INTO public.users VALUES ('640618e52b082325cad9', 'https://wiki.apps.example.org', '5f0c', '', NULL, 0, 0, 0, 0, '', 1, 'admin   5f0c admin', '{"username":"admin","roles":["zaentrum-admin"],"rolesKnown":true,"groups":["zaentrum-admin"],"issued":"2026-12-31T03:22:48Z"}', '', '{"iss":"https://wiki.apps.example.org","sub":"5f0c","bundled":true,"login":"admin"}');
INSERT INTO public.users VALUES ('7d387c11818fbed14071', 'https://wiki.apps.example.org', 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'dev', 'dev', 1798687435719, 0, 0, 0, '', 5, 'dev dev   ciayzdm4nwvmn2ywzmi4mte2zdk0owy4otc5zdrlmwi3mbifbg9jyww', '{"username":"dev","roles":["staff","zaentrum-admin"],"rolesKnown":true,"groups":["staff","zaentrum-admin"],"issued":"2026-12-31T03:23:55Z","stamp":1798687430964}', 'ef260e9aa3c673af240d17a266048036', '{"iss":"https://wiki.apps.example.org","sub":"CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw","bundled":true,"name":"dev","named":1798687435719,"cookiesEnded":1798687430964,"dexChanged":1798687430964}');
INSERT INTO public.users VALUES ('966f2f5b4905cd7947f1', 'https://wiki.apps.example.org', 'of-a-connector', 'Connector-User', 'connector-user', 1798687435457, 0, 0, 0, '', 2, 'connector-user connector-user   of-a-connector', '{"username":"Connector-User","roles":["staff"],"rolesKnown":true,"groups":["staff"],"issued":"2026-12-31T03:23:55Z"}', 'a145e95feff9d468601b355f7d15e91c', '{"iss":"https://wiki.apps.example.org","sub":"of-a-connector","bundled":true,"name":"Connector-User","named":1798687435457}');
INSERT INTO public.users VALUES ('ac1951ff5150abafc07e', 'https://wiki.apps.example.org', 'CiAwZTlhOGRhZGJhMzY2YTg4NWJjNzI4N2FiYWRhNTg2YRIFbG9jYWw', 'guest', 'guest', 1798687435682, 0, 1, 1798687435754, '', 4, 'guest guest   ciawztlhogrhzgjhmzy2ytg4nwjjnzi4n2fiywrhntg2yrifbg9jyww', '{"username":"guest","roles":["staff"],"rolesKnown":true,"groups":["staff"],"issued":"2026-12-31T03:23:55Z","stamp":1798687435428}', '84983c60f7daadc1cb8698621f802c0d', '{"iss":"https://wiki.apps.example.org","sub":"CiAwZTlhOGRhZGJhMzY2YTg4NWJjNzI4N2FiYWRhNTg2YRIFbG9jYWw","bundled":true,"name":"guest","named":1798687435682,"blocked":true,"blockChanged":1798687435754,"cookiesEnded":1798687435754,"dexChanged":1798687435428}');
INSERT INTO public.zae_move VALUES ('active', 'uid-of-the-service');
INSERT INTO public.zae_schema_version VALUES (1, 0, true, '2027-01-02 10:03:13.300174');
INSERT INTO public.zae_schema_version VALUES (2, 1, true, '2027-01-02 10:03:13.306666');
INSERT INTO public.zae_schema_version VALUES (3, 10, true, '2027-01-02 10:03:13.332341');
INSERT INTO public.zae_schema_version VALUES (4, 11, true, '2027-01-02 10:03:13.33475');
INSERT INTO public.zae_schema_version VALUES (5, 12, true, '2027-01-02 10:03:13.340586');
INSERT INTO public.zae_schema_version VALUES (6, 13, true, '2027-01-02 10:03:13.34243');
INSERT INTO public.zae_schema_version VALUES (7, 14, true, '2027-01-02 10:03:13.347592');
INSERT INTO public.zae_schema_version VALUES (8, 15, true, '2027-01-02 10:03:13.356244');
INSERT INTO public.zae_schema_version VALUES (9, 16, true, '2027-01-02 10:03:13.364105');
INSERT INTO public.zae_schema_version VALUES (10, 17, true, '2027-01-02 10:03:13.366418');
INSERT INTO public.zae_schema_version VALUES (11, 18, true, '2027-01-02 10:03:13.382906');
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
