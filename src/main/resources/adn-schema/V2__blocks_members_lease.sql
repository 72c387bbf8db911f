-- Flyway's history says which version this is.
DROP TABLE schema_version;

-- The public half of the key that all machines show each other.
ALTER TABLE seat ADD cluster_key text NOT NULL DEFAULT '';

ALTER TABLE machine
  -- Where it listens for the others, and whether it is in their cluster.
  ADD host    text NOT NULL DEFAULT '',
  ADD port    integer NOT NULL DEFAULT 0,
  ADD joined  boolean NOT NULL DEFAULT false,
  -- The height of each of its chains, by genesis hash.
  ADD heights jsonb NOT NULL DEFAULT '{}',
  -- The start of the server that it told what it had signed: a copy of this row may be older than its last signature.
  ADD told_to timestamptz,
  -- An operator wants it to have the seat after this epoch.
  ADD follows bigint,
  -- Why it must not sign.
  ADD trouble text NOT NULL DEFAULT '';

-- A sign-state is mostly zeros, and the default method takes longer for them than the rest of its write.
DO $$
BEGIN
  ALTER TABLE file ALTER last SET COMPRESSION lz4;
EXCEPTION WHEN feature_not_supported THEN NULL;
END $$;

-- Final blocks with their certificates, until every machine stores them.
CREATE TABLE decided (
  chain   text NOT NULL,
  height  bigint NOT NULL,
  content bytea NOT NULL,
  PRIMARY KEY (chain, height)
);
ALTER TABLE decided ALTER content SET STORAGE EXTERNAL;
CREATE TRIGGER seat BEFORE INSERT OR UPDATE OR TRUNCATE ON decided FOR EACH STATEMENT EXECUTE FUNCTION require_seat();
ALTER TABLE decided ENABLE ALWAYS TRIGGER seat;

-- The only way for a node to delete one. A machine that was away for an hour gets its blocks from peers.
CREATE FUNCTION forget_stored_blocks() RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, adn, pg_temp AS $$
  DELETE FROM decided USING (
    SELECT chain, min(coalesce((heights ->> chain)::bigint, 0)) AS height
    FROM machine, (SELECT DISTINCT jsonb_object_keys(heights) AS chain FROM machine) AS known
    WHERE seen_at > clock_timestamp() - interval '1 hour' GROUP BY chain) AS everywhere
  WHERE decided.chain = everywhere.chain AND decided.height <= everywhere.height
$$;

-- Of the split brain resolver. Not fenced: it decides who stays in the cluster, not who signs.
CREATE TABLE lease (
  name  text PRIMARY KEY,
  owner text NOT NULL,
  until timestamptz NOT NULL
);

-- Machines look at the seat as soon as it changes.
CREATE FUNCTION announce_seat() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NOTIFY seat;
  RETURN NULL;
END $$;
CREATE TRIGGER announce AFTER UPDATE ON seat FOR EACH ROW EXECUTE FUNCTION announce_seat();

GRANT SELECT ON ALL TABLES IN SCHEMA adn TO "${node}";
GRANT INSERT ON decided TO "${node}";
GRANT INSERT, UPDATE ON lease TO "${node}";
