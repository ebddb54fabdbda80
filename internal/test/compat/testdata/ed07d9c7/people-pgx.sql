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
INSERT INTO public.addons VALUES ('wiki', 'chart', 'oci://charts.example.org/charts/example', '1.2.0', 'sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', '', 'Example', '', '{"service":"wiki","ui":{"app":{"title":"Example"},"console":true},"declared":true}', 1798687435018);
INSERT INTO public.addons VALUES ('notes', 'chart', 'oci://charts.example.org/charts/example', '1.2.0', 'sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', '', 'Example', '', '{"service":"notes","ui":{"app":{"title":"Example"},"console":true},"declared":true}', 1798687435018);
INSERT INTO public.apps VALUES ('wiki', 'wiki', 'wiki', 'http://wiki', 'https://wiki.apps.example.org', 'Example', '', '');
INSERT INTO public.apps VALUES ('notes', 'notes', 'notes', 'http://notes', 'https://notes.apps.example.org', 'Example', '', '');
INSERT INTO public.audit VALUES (1798687435129837, 1798687435129, '5f0c', 'zae', 'admin', 'changeAccount', '', 'done', '', 200, '05117aee80de01804e1beb72815df7c3', '{"resource":"users/7d387c11818fbed14071","note":"add dev@example.org staff zaentrum-admin"}');
INSERT INTO public.audit VALUES (1798687435470675, 1798687435470, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', '', 'dev', 'choosePassword', '', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687437503509, 1798687437503, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'signIn', '', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687439523079, 1798687439523, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'signIn', '', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687439524975, 1798687439524, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'createToken', '', 'done', '', 200, 'c648bcc14fd3c3abff5bd0582dfde934', '{"resource":"users/7d387c11818fbed14071","note":"admin token all (3rrdgudawu)"}');
INSERT INTO public.audit VALUES (1798687439527066, 1798687439527, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'createToken', '', 'done', '', 200, '55703e0899ab0a7bee5a44b83a69985c', '{"resource":"users/7d387c11818fbed14071","note":"admin token ci (svfifbfwdq) for notes"}');
INSERT INTO public.audit VALUES (1798687439529719, 1798687439529, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'createToken', '', 'done', '', 200, '5f79a201879551ec219d62001859cd10', '{"resource":"users/7d387c11818fbed14071","note":"admin token old (ww3q4i7eul)"}');
INSERT INTO public.audit VALUES (1798687439533709, 1798687439533, '5f0c', 'zae', 'admin', 'revokeToken', '', 'done', '', 200, '887d0ee099e97b6acf8bfc97dff79feb', '{"resource":"users/7d387c11818fbed14071","note":"admin token old (ww3q4i7eul)"}');
INSERT INTO public.audit VALUES (1798687439608253, 1798687439608, '5f0c', 'zae', 'admin', 'changeAccount', '', 'done', '', 200, '497d2f8a384e51fc1866dbc3f2086368', '{"resource":"users/ac1951ff5150abafc07e","note":"add guest@example.org staff"}');
INSERT INTO public.audit VALUES (1798687439648232, 1798687439648, 'of-a-connector', '', 'Connector-User', 'signIn', 'notes', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687439717967, 1798687439717, 'of-a-connector', 'zaentrum-web', 'Connector-User', 'createPassword', 'notes', 'done', '', 0, '', '{"note":"created cxt56l3mxt (phone)"}');
INSERT INTO public.audit VALUES (1798687439729316, 1798687439729, 'CiAwZTlhOGRhZGJhMzY2YTg4NWJjNzI4N2FiYWRhNTg2YRIFbG9jYWw', '', 'guest', 'signIn', 'notes', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687439737288, 1798687439737, 'CiAwZTlhOGRhZGJhMzY2YTg4NWJjNzI4N2FiYWRhNTg2YRIFbG9jYWw', 'zaentrum-web', 'guest', 'createPassword', 'notes', 'done', '', 0, '', '{"note":"created whgmmcfk3t (phone)"}');
INSERT INTO public.audit VALUES (1798687439755322, 1798687439755, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', '', 'dev', 'signIn', 'notes', 'done', '', 0, '', '{}');
INSERT INTO public.audit VALUES (1798687439774299, 1798687439774, 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'zaentrum-web', 'dev', 'createPassword', 'notes', 'done', '', 0, '', '{"note":"created kpxuapsbbc (phone)"}');
INSERT INTO public.audit VALUES (1798687439785047, 1798687439785, '5f0c', 'zae', 'admin', 'patchUser', '', 'done', '', 200, '6fa1a73c7904cbccf187c9b5a9b49da3', '{"resource":"users/ac1951ff5150abafc07e","note":"block guest"}');
INSERT INTO public.change_counter VALUES (13);
INSERT INTO public.changes VALUES (1, '7d387c11818fbed14071');
INSERT INTO public.changes VALUES (2, '7d387c11818fbed14071');
INSERT INTO public.changes VALUES (3, '7d387c11818fbed14071');
INSERT INTO public.changes VALUES (4, '7d387c11818fbed14071');
INSERT INTO public.changes VALUES (5, '7d387c11818fbed14071');
INSERT INTO public.changes VALUES (6, '7d387c11818fbed14071');
INSERT INTO public.changes VALUES (7, '966f2f5b4905cd7947f1');
INSERT INTO public.changes VALUES (8, 'ac1951ff5150abafc07e');
INSERT INTO public.changes VALUES (9, 'ac1951ff5150abafc07e');
INSERT INTO public.changes VALUES (10, '7d387c11818fbed14071');
INSERT INTO public.changes VALUES (11, 'ac1951ff5150abafc07e');
INSERT INTO public.changes VALUES (12, 'ac1951ff5150abafc07e');
INSERT INTO public.changes VALUES (13, 'ac1951ff5150abafc07e');
INSERT INTO public.components VALUES ('wiki', 'wiki', 'wiki', 'primary', '', '[]', 0);
INSERT INTO public.components VALUES ('notes', 'notes', 'notes', 'primary', '', '[]', 0);
INSERT INTO public.credentials VALUES ('24cfa2a09c709037', '5ec8e78880c005d23d24343291da684a62355e8ea56688fcc829ab6e82224822', 'sign-in', '7d387c11818fbed14071', 'Unknown program', 'zaentrum-web', '', '', 1798687437000, 1798687437486, 1801279437494);
INSERT INTO public.credentials VALUES ('bff184a6e2c65bc1', 'e1ef900962429bb680ecadba64514ed3fdee11bd465e924236e23cf9d32a3cf8', 'sign-in', '7d387c11818fbed14071', 'Unknown program', 'zaentrum-web', '', '', 1798687439000, 1798687439515, 1801279439522);
INSERT INTO public.credentials VALUES ('3rrdgudawu', '0e4fd97e8cceac215a4e5f3e8df125c2787fa2c23e75aac712f8b9cee379b303', 'token', '7d387c11818fbed14071', 'all', '', 'admin', '', 1798687439525, -62135596800000, 1806463439525);
INSERT INTO public.credentials VALUES ('svfifbfwdq', '91a6baf5186470386dfde1e9d4dc9a1dff7adb3217cb98f30ddf9a095ece3e47', 'token', '7d387c11818fbed14071', 'ci', '', 'admin', 'notes', 1798687439528, -62135596800000, 1806463439528);
INSERT INTO public.oidc_grants VALUES ('b502fb06633d17a298b6b1dee418460b3fecc9d444fe240c818f56b564c3b9fd', 'b5101a7363e3d2843bc36407710e7d784f4b4124a2bb888a28c6a4381d8e4876', '09ae81ac-19a6-4da0-9a27-e6806fd36be2', 'BnupSnDViokffZEbk5039ZviSHP6ZTK_Wr9woeSJWxw', 'code_challenge=&nonce=&redirect_uri=https%3A%2F%2Fnotes.apps.example.org%2Fcallback&scope=openid', 1798687439648, 1798716239713);
INSERT INTO public.oidc_grants VALUES ('5e9b3f9c3be340e6ef1ab9c5a24c800387e3336d5863183cfc8675d40b3337b0', '8523c3fd4643dc97ede9415ba2d8d54e10c64e9e354c7b986d14ca6f3d67f89c', '09ae81ac-19a6-4da0-9a27-e6806fd36be2', '4scPrAoP-bRqICAHM7fU6VMl9j09X3onOuSn6PQVL0A', 'code_challenge=&nonce=&redirect_uri=https%3A%2F%2Fnotes.apps.example.org%2Fcallback&scope=openid', 1798687439729, 1798716239730);
INSERT INTO public.oidc_grants VALUES ('bedfbad7829924696ebb20a84fbf42a97ab0c29cf84a8ac8fdebbcebbc23ab07', '75dac80fa33ae58cc2df0fd28aece8cca58f3aba26636627bd3f4384375916d0', '09ae81ac-19a6-4da0-9a27-e6806fd36be2', '7bGGh67erv-B3okD-TN4snLxD_n6egqFLCw6h8YpPh4', 'code_challenge=&nonce=&redirect_uri=https%3A%2F%2Fnotes.apps.example.org%2Fcallback&scope=openid', 1798687439756, 1798716239763);
INSERT INTO public.oidc_keys VALUES ('ed647e4327da72576168fdb7fc41e42a82644021915c979d187b378f6c4792e5', '{"protected":"eyJhbGciOiJkaXIiLCJlbmMiOiJBMjU2R0NNIn0","iv":"4eIsgc3GkQBQSnNT","ciphertext":"xZCpdyy1WGiuLrjCkQ7-pwMPWL0Gsz9VWYykZS743i_QOkcZ3kx4PWC7ihMBZ3pFxHdzgr2zXHJEOG9OwKWxrIYWKtxw6ilWUoYwvl75y_oB_b_-W_Wykia3tQ0prncPBXEIZIT9SlHEBfnkXhm_eX3ovNXZnIM90EM5vpd7HYKrgL2ZLklYdiCTL4KVUrYkbBwvFcJrC7XfyYSJn2vhy_9EtmoZmNCgXN5bgNygqr_4b5RxK0sSVHZeujvj-jQ8DmgdOrc5h5Zhfg_kFLc3YDsy2RzQteLT9o5b1x7F9dT9TxUr_oWOpmhtUW9J_EGM81b1RFSAvDSBJk8ZO0whQ3NvFF1vem8BwZ04BQcGdMY7uPmlqR-6a-8ya8JTHy-kmsxSjidrSypOmkhdzipU3upUCbAzmVrUAj98L-G_sw8_7ShCtEyztTNbmaGM8XlzufljC_1invfX0YKkqEZiCAWBEjdicYS8OMQTj0YJ2u7WCsfsfXECH6K0_tb0Onnq1Ig77byMXtWfiJ7JygOGqyfzxTxofDzTQ3W2oJsPlOMlDW1oiClDSzgiRjTLKW6CTMEsMx26JSrGXR2KByB3ex5cj5lz5zAXhOIvw_DHh79-hZAnAn2QYubptTXd1lnaAiSxcYpsM0A0ib5l7TV8vHb-X2cWF4GvtqntWACzCPPouW4FUv5ea0Scj2TQxBVJmxRuS9DriG_YZdLJ6Jn0nXuq6KKdkz9E1n-lPUVHXJtjNMvKz9gwKgBnLLIkWqhYeAkCMjo143Jc_SEWIMYhG5rq_KZarGmPkjGyLBfXdti1sNhol13_dVG3LB3VpL6dWx8RmifRvAGSqaUUBwrBEo7mhFfrPS0v6TQ1LH9N6b9ccCsziIKzA9FC0Ga7MIfbKaqZGRXWU45oRHdq3W2sW5o0LNW3cTObDqiFmNBQB4X9z6M-1GEapZEliQAkszflSc4rd2VyQ_KwOqUwJvAbRltj4qMYlfVn-Kvfj56ShF6JEPeQ06khJmJzoTLqjUAWMLTQKbMzxkp6B0iOrP9BImzts29K42VBffdiK2ZsvXxxtOxu0tW89Hv43REEH1dmg4YNv2T6ktYr-NiLesvKKtP-1tkUXhwqkY08DBMmuOmzkR5-FoSJ27bjhOYUzVw49w2P5XRRFKA-TVKZcqJSaHePmpzEUqpDMSkQaPHjH_rYV6rQEhKF5qHDYmLm2Be2Lf-Ue5-Mrn9RT4Rol76QAl3msYpjrPRE3QLnYK44rEZn78MalsDn8OzUAZsL7q4JFIh0Eaw_pPIL2_jjAI0ofLhzv2oMvgOb2QvjDBYU1Ahxpvm04b_IVaPgIsoNhjG-oqj_576eXSZ24mQkfMV7DKPuTVhEqqI5AiaKQLOG0eDJnhxHI6g1V_vCBQDy4iPe2CnAYRzBvgjRh4-P8dL1QYcluufttUvXscyiTOHBOnluoITVadKRQlmyDp2pfhnFOunXF0Rg0QfaMqos12O9E387O00IM_uPGVixqmHhqDVdqFpjtN-Lcfs69tbbdiValbzy18QH1ifx6lCCqzGJ4vLHG5zOFln7y5kb8gkC3GmwGVjwrUZK70lRm7pp4VsTI1lHpE_y0F39xU4ANk3yy4a4PwgbjQsiF_2QIh9XoPmrFB46jOLuBZge6YNpXkj5CsgX_yf3rtTCvcXoJvp77dv5fwm3Ef-GoTLatqaQqaQcEzEKwR0Au2z2-2zCDlIl2CYrMzWH1__EWMAmnmIYbnVOOQ-OYB42uxWHknobRyapNLTgQY1FxDWZuiYoEs6c9XBueOgmXRpGUVKfIsccdseQgJs0CAXKXz5jZrspH4MFd4D_i3si_A28lKZ9G5Owezc9jwOe8-6IejTT-sdssEYznBf99Au545nCZbXifwfUaO8uBNroACur-E8Q9Latb-84IUVmP-sWrdDkie6_qUHdTgSORH_igzcHsh0iMzPosndBG1zQOraVW8MCcxC5qyeOVlkjj0XhjMH_p2kzi_W1D0xRbrqfWT_U7ug46Pd_rMdjTfl73-GTG9n8MoBPCBiFrzhNgnJULD989F8PRhsZI6LkkHBL7C8x3LHWTzCf2N5GdptY_SA3ScHwoN1fjvyIeyhIu5FxBXyHGPNJyU8uefRHa8RUUTDavaPrqpnTvEf3wAH-GLsY7khQ5EsKJRY4Mcy0U0OIfAo2zr-sdQEznu8vPB6fDObp-Vu8ELj8vKOddoI_N4S_Ul4","tag":"nO8xea1gw-3fXX1R5mnHVw"}');
INSERT INTO public.passwords VALUES ('3e7a948824f16f740b18c34964e6278c08a9a8718fc28ab3c735bdb3e540e5fd', 'cxt56l3mxt', '966f2f5b4905cd7947f1', 'notes', '09ae81ac-19a6-4da0-9a27-e6806fd36be2', 'phone', 1798687439716, 0);
INSERT INTO public.passwords VALUES ('20fffd2630bc618c538f9952ac9530cb4378dcae9c0fe56d7cd7bebda3408553', 'kpxuapsbbc', '7d387c11818fbed14071', 'notes', '09ae81ac-19a6-4da0-9a27-e6806fd36be2', 'phone', 1798687439773, 0);
INSERT INTO public.registration_attempts VALUES ('wiki', '847a3600-0bef-420c-bce9-7193a0ce2103/generation-1/sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 1, 1798687435065);
INSERT INTO public.registration_attempts VALUES ('notes', '09ae81ac-19a6-4da0-9a27-e6806fd36be2/generation-1/sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 1, 1798687435077);
INSERT INTO public.role_clients VALUES ('zae');
INSERT INTO public.role_clients VALUES ('zaentrum-web');
INSERT INTO public.sessions VALUES ('BnupSnDViokffZEbk5039ZviSHP6ZTK_Wr9woeSJWxw', '09ae81ac-19a6-4da0-9a27-e6806fd36be2', 'of-a-connector', '', '', '', 1798716239646, '966f2f5b4905cd7947f1', '', 1798687439645, '', 0);
INSERT INTO public.sessions VALUES ('7bGGh67erv-B3okD-TN4snLxD_n6egqFLCw6h8YpPh4', '09ae81ac-19a6-4da0-9a27-e6806fd36be2', 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', '', '', '', 1798716239751, '7d387c11818fbed14071', '', 1798687439749, '', 0);
INSERT INTO public.tiles VALUES ('addon.wiki', 'wiki', 'wiki', 'Example', '', '', 'https://wiki.apps.example.org', '', '', 0, 0);
INSERT INTO public.tiles VALUES ('addon.notes', 'notes', 'notes', 'Example', '', '', 'https://notes.apps.example.org', '', '', 0, 0);
INSERT INTO public.users VALUES ('640618e52b082325cad9', 'https://wiki.apps.example.org', '5f0c', '', NULL, 0, 0, 0, 0, '', 1, 'admin   5f0c admin', '{"username":"admin","roles":["zaentrum-admin"],"rolesKnown":true,"groups":["zaentrum-admin"],"issued":"2026-12-31T03:22:54Z"}', '', '{"iss":"https://wiki.apps.example.org","sub":"5f0c","bundled":true,"login":"admin"}');
INSERT INTO public.users VALUES ('966f2f5b4905cd7947f1', 'https://wiki.apps.example.org', 'of-a-connector', 'Connector-User', 'connector-user', 1798687439642, 0, 0, 0, '', 2, 'connector-user connector-user   of-a-connector', '{"username":"Connector-User","roles":["staff"],"rolesKnown":true,"groups":["staff"],"issued":"2026-12-31T03:23:59Z"}', 'a145e95feff9d468601b355f7d15e91c', '{"iss":"https://wiki.apps.example.org","sub":"of-a-connector","bundled":true,"name":"Connector-User","named":1798687439642}');
INSERT INTO public.users VALUES ('7d387c11818fbed14071', 'https://wiki.apps.example.org', 'CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw', 'dev', 'dev', 1798687439748, 0, 0, 0, '', 5, 'dev dev   ciayzdm4nwvmn2ywzmi4mte2zdk0owy4otc5zdrlmwi3mbifbg9jyww', '{"username":"dev","roles":["staff","zaentrum-admin"],"rolesKnown":true,"groups":["staff","zaentrum-admin"],"issued":"2026-12-31T03:23:59Z","stamp":1798687435181}', 'ef260e9aa3c673af240d17a266048036', '{"iss":"https://wiki.apps.example.org","sub":"CiAyZDM4NWVmN2YwZmI4MTE2ZDk0OWY4OTc5ZDRlMWI3MBIFbG9jYWw","bundled":true,"name":"dev","named":1798687439748,"cookiesEnded":1798687435181,"dexChanged":1798687435181}');
INSERT INTO public.users VALUES ('ac1951ff5150abafc07e', 'https://wiki.apps.example.org', 'CiAwZTlhOGRhZGJhMzY2YTg4NWJjNzI4N2FiYWRhNTg2YRIFbG9jYWw', 'guest', 'guest', 1798687439725, 0, 1, 1798687439786, '', 4, 'guest guest   ciawztlhogrhzgjhmzy2ytg4nwjjnzi4n2fiywrhntg2yrifbg9jyww', '{"username":"guest","roles":["staff"],"rolesKnown":true,"groups":["staff"],"issued":"2026-12-31T03:23:59Z","stamp":1798687439609}', '84983c60f7daadc1cb8698621f802c0d', '{"iss":"https://wiki.apps.example.org","sub":"CiAwZTlhOGRhZGJhMzY2YTg4NWJjNzI4N2FiYWRhNTg2YRIFbG9jYWw","bundled":true,"name":"guest","named":1798687439725,"blocked":true,"blockChanged":1798687439786,"cookiesEnded":1798687439786,"dexChanged":1798687439609}');
INSERT INTO public.zae_schema_version VALUES (1, 0, true, '2026-12-31 03:23:54.881325');
INSERT INTO public.zae_schema_version VALUES (2, 1, true, '2026-12-31 03:23:54.886846');
INSERT INTO public.zae_schema_version VALUES (3, 10, true, '2026-12-31 03:23:54.901797');
INSERT INTO public.zae_schema_version VALUES (4, 11, true, '2026-12-31 03:23:54.904776');
INSERT INTO public.zae_schema_version VALUES (5, 12, true, '2026-12-31 03:23:54.908323');
INSERT INTO public.zae_schema_version VALUES (6, 13, true, '2026-12-31 03:23:54.910325');
INSERT INTO public.zae_schema_version VALUES (7, 14, true, '2026-12-31 03:23:54.914028');
INSERT INTO public.zae_schema_version VALUES (8, 15, true, '2026-12-31 03:23:54.921308');
INSERT INTO public.zae_schema_version VALUES (9, 16, true, '2026-12-31 03:23:54.935017');
INSERT INTO public.zae_schema_version VALUES (10, 17, true, '2026-12-31 03:23:54.936297');
INSERT INTO public.zae_schema_version VALUES (11, 18, true, '2026-12-31 03:23:54.946428');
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
