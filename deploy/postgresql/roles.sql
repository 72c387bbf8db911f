-- Creates the roles and the database of one validator. Run it with psql as a superuser, or as an admin with CREATEROLE
-- and CREATEDB, such as that of a managed service. Running it again changes nothing.
--
--   psql -f roles.sql
--
-- New roles get the passwords in the files owner-password and database-password of the current directory. A missing
-- file is created with a random password.
--
--   -v database=NAME    another name than adn for the database
--   -v passwords=off    no passwords; set them with \password if the server logs statements
--
-- Then run 'adn cluster schema' to create the tables.
\set ON_ERROR_STOP on
\if :{?database}
\else
  \set database adn
\endif
\if :{?passwords}
\else
  \set passwords on
\endif

SELECT NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'adn') AS new_roles \gset
\if :new_roles
  BEGIN;
  -- This role owns the schema. Do not keep its password on the validator's machines.
  CREATE ROLE adn_owner LOGIN;
  -- The nodes log in with this role. It owns nothing, so it cannot drop or truncate tables or disable triggers.
  CREATE ROLE adn LOGIN;
  \if :passwords
    \set owner `umask 077; test -s owner-password || openssl rand -hex 24 >owner-password; head -n 1 owner-password`
    \set node `umask 077; test -s database-password || openssl rand -hex 24 >database-password; head -n 1 database-password`
    SELECT '' IN (:'owner', :'node') AS unwritten \gset
    \if :unwritten
      DO $$ BEGIN RAISE 'cannot create the password files. Install openssl, and use a writable directory.'; END $$;
    \endif
    ALTER ROLE adn_owner PASSWORD :'owner';
    ALTER ROLE adn PASSWORD :'node';
  \endif
  COMMIT;
\endif

-- Only a member of a role may give it a database. Since PostgreSQL 16, the creator of a role is its admin, but still
-- needs this grant to act as the role.
SET client_min_messages = warning;
GRANT adn_owner TO CURRENT_USER;
SELECT format('CREATE DATABASE %I OWNER adn_owner', :'database')
  WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'database') \gexec

SET ROLE adn_owner;
REVOKE CONNECT ON DATABASE :"database" FROM PUBLIC;
GRANT CONNECT ON DATABASE :"database" TO adn;
RESET ROLE;
