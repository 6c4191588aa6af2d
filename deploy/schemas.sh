#!/bin/sh
# Run once, when the container makes its data folder. `./refunds up` makes the same over JDBC.
# The passwords must have no quote or backslash; those of make-secrets have none.
MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql --protocol=socket --user=root <<SQL
CREATE DATABASE IF NOT EXISTS refunds CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE DATABASE IF NOT EXISTS ledger CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE USER IF NOT EXISTS 'refunds_migrate'@'%' IDENTIFIED BY '${MIGRATION_DB_PASSWORD:?}';
CREATE USER IF NOT EXISTS 'refunds_app'@'%' IDENTIFIED BY '${APPLICATION_DB_PASSWORD:?}';
CREATE USER IF NOT EXISTS 'ledger'@'%' IDENTIFIED BY '${LEDGER_DB_PASSWORD:?}';
GRANT ALL PRIVILEGES ON refunds.* TO 'refunds_migrate'@'%' WITH GRANT OPTION;
-- No right for refunds_app: the migration grants it, table by table.
GRANT ALL PRIVILEGES ON ledger.* TO 'ledger'@'%';
SQL
