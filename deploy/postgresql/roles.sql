-- Creates the roles and the database of one validator. Run it once as a superuser:
--
--   psql -v ON_ERROR_STOP=1 -f roles.sql -c '\password adn_owner' -c '\password adn'
--
-- Then run 'adn cluster schema' to create the tables.

-- This role owns the schema. Do not store its password on the validator's machines.
CREATE ROLE adn_owner LOGIN;

-- The nodes log in with this role. It owns nothing, so it cannot drop or truncate tables or disable triggers.
CREATE ROLE adn LOGIN;

CREATE DATABASE adn OWNER adn_owner;
REVOKE CONNECT ON DATABASE adn FROM PUBLIC;
GRANT CONNECT ON DATABASE adn TO adn;
