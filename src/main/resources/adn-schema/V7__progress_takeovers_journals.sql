-- A process of an older version checks the schema only when it connects, so it loses the seat here. The server does not
-- become checked: this may be a restored backup.
UPDATE seat SET epoch = epoch + 1, holder = '', token = '', offered = '' WHERE validator <> '';
UPDATE machine SET process = '';

-- Every timestamp comes from here. Timestamps are for display, and decide nothing.
CREATE FUNCTION wall_clock() RETURNS timestamptz LANGUAGE sql AS 'SELECT pg_catalog.clock_timestamp()';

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
