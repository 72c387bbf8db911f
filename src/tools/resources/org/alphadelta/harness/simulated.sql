-- Turns a validator's empty database into the template for SimulatedDatabase. Tables and triggers stay as they are.
SET allow_system_table_mods = on;
CREATE SCHEMA simulated;
GRANT USAGE ON SCHEMA simulated TO PUBLIC;

-- The simulated server sends its state ahead of each request.
CREATE FUNCTION simulated.state(part integer) RETURNS text STABLE
  RETURN split_part(current_setting('simulated.state'), ',', part);
CREATE OR REPLACE FUNCTION adn.wall_clock() RETURNS timestamptz RETURN to_timestamp(simulated.state(1)::float8 / 1000);
CREATE OR REPLACE FUNCTION adn.server_id() RETURNS text STABLE RETURN simulated.state(2);
CREATE OR REPLACE FUNCTION adn.server_timeline() RETURNS text RETURN simulated.state(3);
CREATE OR REPLACE FUNCTION adn.server_wal() RETURNS bigint RETURN simulated.state(4)::bigint;
CREATE OR REPLACE FUNCTION adn.server_system() RETURNS text RETURN '1';
DELETE FROM adn.seat;
INSERT INTO adn.seat (taken_at) VALUES ('2027-01-01Z');

-- The real server never crashes, so it need not sync.
ALTER FUNCTION current_setting(text) RENAME TO real_setting;
CREATE FUNCTION pg_catalog.current_setting(name text) RETURNS text STABLE
  RETURN CASE name WHEN 'fsync' THEN 'on' WHEN 'synchronous_standby_names' THEN simulated.state(5) ELSE real_setting(name) END;
ALTER VIEW pg_settings RENAME TO real_settings;
CREATE VIEW pg_catalog.pg_settings AS SELECT name, current_setting(name) AS setting FROM real_settings;
GRANT SELECT ON pg_settings TO PUBLIC;

-- A signal would arrive at any time. The notifications are handled in the order of the simulated sessions.
ALTER FUNCTION pg_terminate_backend RENAME TO real_terminate_backend;
CREATE FUNCTION pg_catalog.pg_terminate_backend(pid integer) RETURNS boolean
  RETURN pg_notify('terminate', pid::text) IS NOT NULL;

-- Returns the statements that give all tables their present rows.
CREATE FUNCTION simulated.dump() RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  tables text[] = ARRAY(SELECT 'adn.' || tablename FROM pg_tables WHERE schemaname = 'adn' ORDER BY 1);
  script text = format('TRUNCATE %s;', array_to_string(tables, ','));
  name text;
  content text;
BEGIN
  FOREACH name IN ARRAY tables LOOP
    EXECUTE format('SELECT array_agg(one)::text FROM %s AS one', name) INTO content;
    script = script || format('INSERT INTO %s SELECT * FROM unnest(%L::%1$s[]);', name, content);
  END LOOP;
  RETURN script;
END $$;

-- Runs such statements past the fence and the foreign keys.
CREATE PROCEDURE simulated.load(script text) LANGUAGE plpgsql SET session_replication_role = replica AS $$
DECLARE
  switch text = (SELECT string_agg(format('ALTER TABLE %s %%1$s TRIGGER %I;', tgrelid::regclass, tgname), '')
    FROM pg_trigger WHERE tgenabled = 'A');
BEGIN
  EXECUTE format(switch, 'DISABLE') || script || format(switch, 'ENABLE ALWAYS');
  PERFORM setval('adn.event_journal_ordering_seq', coalesce(max(ordering), 1)) FROM adn.event_journal;
END $$;
