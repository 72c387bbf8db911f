-- A process of an older version checks the schema only when it connects, so it loses the seat here. The server does not
-- become checked: this may be a restored backup.
UPDATE seat SET epoch = epoch + 1, holder = '', token = '', offered = '' WHERE validator <> '' AND halted = '';
UPDATE machine SET process = '';

-- Recent takeovers from a holder that seemed to make no progress. Each doubles the delay of the next.
ALTER TABLE seat ADD strikes integer NOT NULL DEFAULT 0;

ALTER TABLE machine
  DROP began_at,
  -- Rises with each heartbeat. The other machines time it on their own monotonic clocks.
  ADD beat           bigint NOT NULL DEFAULT 0,
  -- Rises by the time between heartbeats, but only on a checked server. It shows where that server's data ends.
  ADD checked_millis bigint NOT NULL DEFAULT 0,
  ADD progress       jsonb NOT NULL DEFAULT '{"stuck": "", "busy": false, "isolated": false, "hears": 0, "clock_wrong": false, "replaced_key": "", "duties": {}}',
  -- By genesis hash: the height of its last vote, and the chain's height when it last took the seat.
  ADD votes          jsonb NOT NULL DEFAULT '{}',
  ADD tried          jsonb NOT NULL DEFAULT '{}';
UPDATE machine SET beat = 1 WHERE isfinite(seen_at);

-- The latest takeovers, for display.
CREATE TABLE takeover (
  epoch    bigint PRIMARY KEY,
  machine  text NOT NULL,
  reason   text NOT NULL,
  taken_at timestamptz NOT NULL,
  -- The Alpha heights between the validator's last reported vote and this machine's first.
  missed   bigint
);
GRANT INSERT, UPDATE, DELETE ON takeover TO "${node}";

-- With server_id(), these are all that the seat's rules ask of the server itself.
CREATE FUNCTION server_system() RETURNS text LANGUAGE sql AS 'SELECT system_identifier::text FROM pg_control_system()';
-- Not from pg_control_checkpoint(), which names the old timeline for a while after a promotion.
CREATE FUNCTION server_timeline() RETURNS text LANGUAGE sql AS $$
  SELECT left(pg_walfile_name(pg_current_wal_insert_lsn()), 8)
$$;
CREATE FUNCTION server_wal() RETURNS bigint LANGUAGE sql AS $$
  SELECT pg_wal_lsn_diff(pg_current_wal_flush_lsn(), '0/0')::bigint
$$;
CREATE FUNCTION seat_connected(epoch bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  RETURN EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'adn seat ' || epoch);
END $$;
CREATE FUNCTION end_sessions(epoch bigint) RETURNS bigint LANGUAGE sql AS $$
  SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
  WHERE datname = current_database() AND usename = current_user AND application_name = 'adn seat ' || epoch
$$;

-- Now also refuses a holder that has merely reconnected to a restarted or restored server.
CREATE OR REPLACE FUNCTION require_seat() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, adn, pg_temp AS $$
DECLARE
  held seat%ROWTYPE;
BEGIN
  SELECT * INTO STRICT held FROM seat FOR SHARE;
  IF current_setting('adn.seat', true) IS DISTINCT FROM held.epoch || ':' || held.token THEN
    RAISE EXCEPTION 'the seat is at epoch % and held by %', held.epoch, held.holder USING ERRCODE = 'AD001';
  END IF;
  IF server_timeline() <> held.timeline THEN
    RAISE EXCEPTION 'the database is on another timeline than % of the seat', held.timeline USING ERRCODE = 'AD001';
  END IF;
  IF server_id() <> held.server THEN
    RAISE EXCEPTION 'the database was restarted or restored after the seat was taken' USING ERRCODE = 'AD001';
  END IF;
  IF current_setting('synchronous_commit') NOT IN ('on', 'remote_apply') OR current_setting('fsync') <> 'on' THEN
    RAISE EXCEPTION 'synchronous_commit or fsync is off' USING ERRCODE = 'AD003';
  END IF;
  RETURN NULL;
END $$;

-- The only way for a node to delete a block. The absent machines get theirs from peers.
DROP FUNCTION forget_stored_blocks();
CREATE FUNCTION forget_stored_blocks(absent text[]) RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, adn, pg_temp AS $$
  DELETE FROM decided USING (
    SELECT chain, min(coalesce((heights ->> chain)::bigint, 0)) AS height
    FROM machine, (SELECT DISTINCT jsonb_object_keys(heights) AS chain FROM machine) AS known
    WHERE beat > 0 AND name <> ALL (absent) GROUP BY chain) AS everywhere
  WHERE decided.chain = everywhere.chain AND decided.height <= everywhere.height
$$;

-- Every timestamp comes from here. Timestamps are for display, and decide nothing.
CREATE FUNCTION wall_clock() RETURNS timestamptz LANGUAGE sql AS 'SELECT pg_catalog.clock_timestamp()';

CREATE OR REPLACE FUNCTION stamp_signature() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, adn, pg_temp AS $$
BEGIN
  IF (SELECT doubt = '' FROM seat) THEN
    new.signed_at = wall_clock();
  END IF;
  RETURN new;
END $$;

-- The seconds since the last signature, or null. After the clock was set back, the highest timestamp is not the last.
DROP FUNCTION last_signature();
CREATE FUNCTION signature_age() RETURNS numeric LANGUAGE sql AS $$
  SELECT min(abs(extract(epoch FROM adn.wall_clock() - signed_at)))
  FROM (SELECT signed_at FROM adn.file UNION ALL SELECT signed_at FROM adn.machine) AS stamps
$$;

GRANT SELECT ON ALL TABLES IN SCHEMA adn TO "${node}";

-- Copies of the streams that each machine writes as a standby, under names such as node@m1. They are only shown, so they
-- need no seat. A machine whose own journal no longer continues its copy begins a higher history.
CREATE TABLE machine_journal (
  stream   text COLLATE "C" NOT NULL,
  history  integer NOT NULL,
  sequence bigint NOT NULL,
  record   bytea NOT NULL,
  PRIMARY KEY (stream, history, sequence)
);
GRANT SELECT, INSERT ON machine_journal TO "${node}";

-- Who has asked to move or release the seat of an epoch. The next holder journals each row, and then deletes it.
CREATE TABLE seat_request (
  epoch    bigint NOT NULL,
  caller   text NOT NULL,
  machine  text NOT NULL,
  -- Empty for a release.
  target   text NOT NULL,
  asked_at timestamptz NOT NULL,
  PRIMARY KEY (epoch, caller, machine, target)
);
GRANT SELECT, INSERT, DELETE ON seat_request TO "${node}";

-- Akka Cluster resolves its partitions without the database.
DROP TABLE lease;
