-- Identifies one run of one server on one set of tables. It changes with a restart, a failover, a restore of the data
-- directory, and a restore of a dump, which creates the tables anew. Writes can be lost only when it changes.
CREATE FUNCTION server_id() RETURNS text LANGUAGE sql STABLE AS $$
  SELECT extract(epoch FROM pg_catalog.pg_postmaster_start_time()) || '/' || oid || '/' || 'adn.seat'::regclass::oid
  FROM pg_catalog.pg_database WHERE datname = pg_catalog.current_database()
$$;

-- The server on which the seat was last taken. On any other server, the database must first be checked for lost writes.
ALTER TABLE seat ADD server text NOT NULL DEFAULT '';

ALTER TABLE machine
  -- The server that received its last heartbeat.
  ADD server text NOT NULL DEFAULT '',
  -- The server that received its report.
  ALTER told_to TYPE text;
ALTER TABLE machine ALTER server SET DEFAULT server_id();
