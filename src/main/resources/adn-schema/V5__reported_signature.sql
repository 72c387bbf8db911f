-- With a remote signer, the database stores no signatures. The holder reports here when it has last sent a new vote.
ALTER TABLE machine ADD signed_at timestamptz;

-- A position above every reachable height says that the state is at the signer. It is no signature.
CREATE OR REPLACE TRIGGER stamp BEFORE UPDATE ON file FOR EACH ROW WHEN (new.position > old.position AND new.position < '9')
  EXECUTE FUNCTION stamp_signature();

-- When the validator last signed, or null if it never has.
CREATE FUNCTION last_signature() RETURNS timestamptz LANGUAGE sql STABLE AS $$
  SELECT greatest((SELECT max(signed_at) FROM adn.file), (SELECT max(signed_at) FROM adn.machine))
$$;
