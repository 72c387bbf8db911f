-- A process of an older version checks the schema only when it connects, so it loses the seat here. The server does not
-- become checked: this may be a restored backup.
UPDATE seat SET epoch = epoch + 1, holder = '', token = '', offered = '' WHERE validator <> '';
UPDATE machine SET process = '';

-- Every timestamp comes from here. Timestamps are for display, and decide nothing.
CREATE FUNCTION wall_clock() RETURNS timestamptz LANGUAGE sql AS 'SELECT pg_catalog.clock_timestamp()';

GRANT SELECT ON ALL TABLES IN SCHEMA adn TO "${node}";
