-- The roles and the database of one validator. Once, by a superuser:
--
--   psql -v ON_ERROR_STOP=1 -f roles.sql -c '\password adn_owner' -c '\password adn'
--
-- Then 'adn cluster schema' makes the tables.

-- Changes the schema. Its password is on none of the validator's machines.
CREATE ROLE adn_owner LOGIN;

-- The nodes. They own nothing, so they can neither drop nor truncate a table, nor switch a trigger off.
CREATE ROLE adn LOGIN;

CREATE DATABASE adn OWNER adn_owner;
REVOKE CONNECT ON DATABASE adn FROM PUBLIC;
GRANT CONNECT ON DATABASE adn TO adn;
