-- The schema of one validator's database. 'adn cluster schema' runs these files as its owner, who is not the role of the
-- nodes: a node can neither change the schema nor get around it. A file that was released never changes.

CREATE TABLE schema_version (version integer NOT NULL);
INSERT INTO schema_version VALUES (1);

-- The right to sign: one row. Whoever takes it raises the epoch and draws a new token.
CREATE TABLE seat (
  only_row  boolean PRIMARY KEY DEFAULT true CHECK (only_row),
  validator text NOT NULL DEFAULT '',
  epoch     bigint NOT NULL DEFAULT 0,
  token     text NOT NULL DEFAULT '',
  holder    text NOT NULL DEFAULT '',
  timeline  text NOT NULL DEFAULT '',
  halted    text NOT NULL DEFAULT '',
  offered   text NOT NULL DEFAULT '',
  taken_at  timestamptz NOT NULL DEFAULT clock_timestamp(),
  -- Why this database may have forgotten signatures, the epoch at which that was found, and whether an operator has said
  -- that the machines that run remember all of them. Nobody signs until then.
  doubt     text NOT NULL DEFAULT '',
  doubted   bigint NOT NULL DEFAULT 0,
  complete  boolean NOT NULL DEFAULT false,
  -- The epoch of the last doubt that ended: what machines remember of earlier ones does not count any more.
  trusted   bigint NOT NULL DEFAULT 0
);
INSERT INTO seat DEFAULT VALUES;

-- Which machines run. Nothing is safe because of this table: it tells when somebody else may ask for the seat.
CREATE TABLE machine (
  name     text PRIMARY KEY,
  process  text NOT NULL DEFAULT '',
  node_key text NOT NULL DEFAULT '',
  began_at timestamptz NOT NULL DEFAULT '-infinity',
  seen_at  timestamptz NOT NULL DEFAULT '-infinity',
  -- The last signatures that its own files know of, as told after a doubt that began at this epoch.
  doubted  bigint NOT NULL DEFAULT 0,
  signed   text NOT NULL DEFAULT ''
);

-- The validator's files: sign-states, attestation slots, certificates, the journal's anchor, logs of agreement. A name is
-- relative to the home. The position is the last signature's. A block is 8192 bytes; the last one may be shorter and is in
-- the file's own row, so that a signature, or what a log gains, is the update of one row.
CREATE TABLE file (
  name     text PRIMARY KEY,
  version  bigint NOT NULL,
  size     bigint NOT NULL,
  position text COLLATE "C",
  last     bytea NOT NULL
);
CREATE TABLE block (
  name    text NOT NULL REFERENCES file,
  number  integer NOT NULL,
  content bytea NOT NULL,
  PRIMARY KEY (name, number)
);

-- The validator's journal, in the layout of akka-persistence-jdbc 5.2.
CREATE TABLE event_journal (
  ordering           bigserial,
  persistence_id     varchar(255) NOT NULL,
  sequence_number    bigint NOT NULL,
  deleted            boolean DEFAULT false NOT NULL,
  writer             varchar(255) NOT NULL,
  write_timestamp    bigint,
  adapter_manifest   varchar(255),
  event_ser_id       integer NOT NULL,
  event_ser_manifest varchar(255) NOT NULL,
  event_payload      bytea NOT NULL,
  meta_ser_id        integer,
  meta_ser_manifest  varchar(255),
  meta_payload       bytea,
  PRIMARY KEY (persistence_id, sequence_number)
);
CREATE UNIQUE INDEX event_journal_ordering_idx ON event_journal (ordering);
CREATE TABLE event_tag (
  event_id bigint REFERENCES event_journal (ordering),
  tag      varchar(256),
  PRIMARY KEY (event_id, tag)
);

-- Refuses every write of a session that does not hold the seat, in the transaction of that write. The lock makes a take-over
-- wait for writes that have begun, and later writes for the take-over.
CREATE FUNCTION require_seat() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, adn, pg_temp AS $$
DECLARE
  held seat%ROWTYPE;
BEGIN
  SELECT * INTO STRICT held FROM seat FOR SHARE;
  IF current_setting('adn.seat', true) IS DISTINCT FROM held.epoch || ':' || held.token THEN
    RAISE EXCEPTION 'the seat is at epoch % and held by %', held.epoch, held.holder USING ERRCODE = 'AD001';
  END IF;
  -- Not from pg_control_checkpoint(), which names the old timeline for a while after a promotion.
  IF left(pg_walfile_name(pg_current_wal_insert_lsn()), 8) <> held.timeline THEN
    RAISE EXCEPTION 'the database is on another timeline than % of the seat', held.timeline USING ERRCODE = 'AD001';
  END IF;
  IF current_setting('synchronous_commit') NOT IN ('on', 'remote_apply') OR current_setting('fsync') <> 'on' THEN
    RAISE EXCEPTION 'synchronous_commit or fsync is off' USING ERRCODE = 'AD003';
  END IF;
  RETURN NULL;
END $$;

CREATE FUNCTION require_rise() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  RAISE EXCEPTION 'a position and an epoch only rise' USING ERRCODE = 'AD002';
END $$;

DO $$
DECLARE
  fenced text;
BEGIN
  FOREACH fenced IN ARRAY ARRAY['file', 'block', 'event_journal', 'event_tag'] LOOP
    EXECUTE format('CREATE TRIGGER seat BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON %I '
      'FOR EACH STATEMENT EXECUTE FUNCTION require_seat()', fenced);
    EXECUTE format('ALTER TABLE %I ENABLE ALWAYS TRIGGER seat', fenced);
  END LOOP;
END $$;
CREATE TRIGGER rise BEFORE UPDATE ON file FOR EACH ROW
  WHEN (new.position IS DISTINCT FROM old.position AND (new.position > old.position) IS NOT TRUE)
  EXECUTE FUNCTION require_rise();
ALTER TABLE file ENABLE ALWAYS TRIGGER rise;
CREATE TRIGGER rise BEFORE UPDATE ON seat FOR EACH ROW
  WHEN (new.epoch <= old.epoch) EXECUTE FUNCTION require_rise();
ALTER TABLE seat ENABLE ALWAYS TRIGGER rise;

-- Writes a file of which more than the last block changes. It is at a version, 0 when it does not exist yet; returns the next
-- one. The last block is given by itself, or stays.
CREATE FUNCTION write_file(
  new_size bigint, new_position text, new_last bytea, file_name text, seen bigint, whole boolean, numbers integer[],
  contents bytea[])
RETURNS bigint LANGUAGE plpgsql SET search_path = pg_catalog, adn, pg_temp AS $$
DECLARE
  written bigint;
BEGIN
  IF seen = 0 THEN
    INSERT INTO file VALUES (file_name, 1, new_size, new_position, coalesce(new_last, '')) RETURNING version INTO written;
  ELSE
    UPDATE file SET version = version + 1, size = new_size, position = new_position, last = coalesce(new_last, last)
      WHERE name = file_name AND version = seen RETURNING version INTO written;
    IF written IS NULL THEN
      RAISE EXCEPTION '% is not at version %', file_name, seen USING ERRCODE = 'AD002';
    END IF;
    IF whole THEN
      DELETE FROM block WHERE name = file_name;
    END IF;
  END IF;
  IF numbers <> '{}' THEN
    INSERT INTO block SELECT file_name, given.number, given.content
      FROM unnest(numbers, contents) AS given (number, content)
      ON CONFLICT (name, number) DO UPDATE SET content = excluded.content;
  END IF;
  RETURN written;
END $$;

-- What a node needs, and no more: it can neither drop, truncate nor alter a table, nor switch a trigger off.
GRANT USAGE ON SCHEMA adn TO "${node}";
GRANT SELECT ON ALL TABLES IN SCHEMA adn TO "${node}";
GRANT UPDATE ON seat TO "${node}";
GRANT INSERT, UPDATE ON machine, file TO "${node}";
GRANT INSERT, UPDATE, DELETE ON block TO "${node}";
GRANT INSERT ON event_journal, event_tag TO "${node}";
GRANT USAGE ON SEQUENCE event_journal_ordering_seq TO "${node}";
