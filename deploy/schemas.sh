#!/bin/sh
# Runs once, when the container initializes its data folder. `./refunds up` creates the same schemas and users over JDBC.
# The passwords must not contain quotes or backslashes. make-secrets never generates those.
MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql --protocol=socket --user=root <<SQL
CREATE DATABASE IF NOT EXISTS refunds CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE DATABASE IF NOT EXISTS ledger CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE USER IF NOT EXISTS 'refunds_migrate'@'%' IDENTIFIED BY '${MIGRATION_DB_PASSWORD:?}';
CREATE USER IF NOT EXISTS 'refunds_app'@'%' IDENTIFIED BY '${APPLICATION_DB_PASSWORD:?}';
CREATE USER IF NOT EXISTS 'ledger'@'%' IDENTIFIED BY '${LEDGER_DB_PASSWORD:?}';
GRANT ALL PRIVILEGES ON refunds.* TO 'refunds_migrate'@'%' WITH GRANT OPTION;
-- refunds_app gets no privileges here, because the migration grants them table by table.
GRANT ALL PRIVILEGES ON ledger.* TO 'ledger'@'%';
SQL
