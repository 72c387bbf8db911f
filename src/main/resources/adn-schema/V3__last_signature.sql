-- When a signing state last recorded a signature, by the database's clock. It is null before the first one.
ALTER TABLE file ADD signed_at timestamptz;

-- A recovery also raises positions, but it signs nothing.
CREATE FUNCTION stamp_signature() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, adn, pg_temp AS $$
BEGIN
  IF (SELECT doubt = '' FROM seat) THEN
    new.signed_at = clock_timestamp();
  END IF;
  RETURN new;
END $$;
CREATE TRIGGER stamp BEFORE UPDATE ON file FOR EACH ROW WHEN (new.position > old.position)
  EXECUTE FUNCTION stamp_signature();

ALTER TABLE machine
  -- Alpha's block interval, which tells how often a signature is due.
  ADD block_interval_millis bigint NOT NULL DEFAULT 0,
  -- The machine's own explanation, in case that nothing is signed.
  ADD obstacle text NOT NULL DEFAULT '';
