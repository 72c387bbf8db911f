-- From this version on, the holder keeps its signed transactions among the files, and journals admin requests in a stream of
-- their own. A machine of an earlier release would ignore both, and use a payment's sequence number again.

-- A process of an older version checks the schema only when it connects, so it loses the seat here.
UPDATE seat SET epoch = epoch + 1, holder = '', token = '', offered = '' WHERE validator <> '' AND halted = '';
UPDATE machine SET process = '';

-- A machine acts only on rows with a MAC that is keyed from cluster.key. Earlier rows get theirs from
-- 'adn cluster trust-records'.
ALTER TABLE file ADD mac bytea;
ALTER TABLE event_journal ADD mac bytea;
ALTER TABLE machine_journal ADD mac bytea;
ALTER TABLE seat_request ADD mac bytea;
GRANT UPDATE (mac) ON event_journal, machine_journal TO "${node}";

-- Now also stores the file's MAC.
DROP FUNCTION write_file;
CREATE FUNCTION write_file(
  new_size bigint, new_position text, new_last bytea, new_mac bytea, file_name text, seen bigint, whole boolean,
  numbers integer[], contents bytea[])
RETURNS bigint LANGUAGE plpgsql SET search_path = pg_catalog, adn, pg_temp AS $$
DECLARE
  written bigint;
BEGIN
  IF seen = 0 THEN
    INSERT INTO file (name, version, size, position, last, mac)
      VALUES (file_name, 1, new_size, new_position, coalesce(new_last, ''), new_mac) RETURNING version INTO written;
  ELSE
    UPDATE file SET version = version + 1, size = new_size, position = new_position, last = coalesce(new_last, last), mac = new_mac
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

-- Now keeps only the newest 100 blocks of each chain for a machine that is behind. It gets the others from peers.
CREATE OR REPLACE FUNCTION forget_stored_blocks(absent text[]) RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, adn, pg_temp AS $$
  DELETE FROM decided USING (
    SELECT chain, greatest(min(coalesce((heights ->> chain)::bigint, 0)), max((heights ->> chain)::bigint) - 100) AS height
    FROM machine, (SELECT DISTINCT jsonb_object_keys(heights) AS chain FROM machine) AS known
    WHERE beat > 0 AND name <> ALL (absent) GROUP BY chain) AS unneeded
  WHERE decided.chain = unneeded.chain AND decided.height <= unneeded.height
$$;
