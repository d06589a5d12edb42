// The shell script that creates the users of programs, and the official images whose clients it runs.
import type { RdsEngineName } from '../../../../catalogue/providers/aws/rds-engines.js';

export interface DatabaseClient {
  readonly image: string;
  readonly command: 'psql' | 'mysql' | 'mariadb';
}

const LIBRARY = 'public.ecr.aws/docker/library';
const PSQL: DatabaseClient = { image: `${LIBRARY}/postgres:18-alpine`, command: 'psql' };
const MYSQL: DatabaseClient = { image: `${LIBRARY}/mysql:8.4`, command: 'mysql' };

/** SQL Server has no initial database in which a user could get rights, so programs need the master user to create one. */
export const CLIENTS: Readonly<Record<RdsEngineName, DatabaseClient | null>> = {
  postgres: PSQL,
  'aurora-postgresql': PSQL,
  mysql: MYSQL,
  'aurora-mysql': MYSQL,
  mariadb: { image: `${LIBRARY}/mariadb:11.8`, command: 'mariadb' },
  'sqlserver-se': null,
  'sqlserver-ee': null,
};

/**
 * Shard N has the variables `MASTER_N_USERNAME` and `MASTER_N_PASSWORD`, and the Nth name in `USERS` has `USER_N_PASSWORD`. No password is in the
 * arguments of a process. `\password` sends only a hash, so the log of PostgreSQL has none either.
 */
export const CREATE_USERS = String.raw`set -eu

# All users act as table_owner, so the tables of one migration serve all programs. REASSIGN also moves databases, which the master takes back.
print_postgres() {
  cat <<'END'
BEGIN;
SELECT 'CREATE ROLE table_owner' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'table_owner') \gexec
GRANT table_owner TO CURRENT_USER;
GRANT ALL ON SCHEMA public TO table_owner;
REASSIGN OWNED BY CURRENT_USER TO table_owner;
SELECT format('ALTER DATABASE %I OWNER TO CURRENT_USER', datname) FROM pg_database WHERE datdba = 'table_owner'::regrole \gexec
GRANT ALL ON DATABASE :"DBNAME" TO table_owner;
END
  number=0
  for user in $USERS; do
    number=$((number + 1))
    printf '%s\n' "SELECT 'CREATE ROLE $user' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = '$user') \gexec"
    printf '%s\n' "GRANT table_owner TO $user;" "ALTER ROLE $user LOGIN;" "ALTER ROLE $user SET role = table_owner;" "\password $user"
    printenv "USER_$number"_PASSWORD
    printenv "USER_$number"_PASSWORD
  done
  for user in $REMOVED; do
    printf '%s\n' "SELECT 'ALTER ROLE $user NOLOGIN' FROM pg_roles WHERE rolname = '$user' \gexec"
  done
  echo 'COMMIT;'
}

# The master user of RDS lacks some rights that ALL would include.
print_mysql() {
  rights='SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, REFERENCES, INDEX, ALTER, CREATE TEMPORARY TABLES, LOCK TABLES, EXECUTE'
  number=0
  for user in $USERS; do
    number=$((number + 1))
    password=$(printenv "USER_$number"_PASSWORD | sed "s/['\\]/&&/g")
    printf '%s\n' "CREATE USER IF NOT EXISTS $user IDENTIFIED BY '$password';" "ALTER USER $user IDENTIFIED BY '$password' ACCOUNT UNLOCK;"
    echo "GRANT $rights, CREATE VIEW, SHOW VIEW, CREATE ROUTINE, ALTER ROUTINE, EVENT, TRIGGER ON * TO $user;"
  done
  for user in $REMOVED; do
    echo "ALTER USER IF EXISTS $user ACCOUNT LOCK;"
  done
}

run_sql() {
  master=$(printenv "MASTER_$shard"_USERNAME) secret=$(printenv "MASTER_$shard"_PASSWORD)
  case $CLIENT in
    psql) PGPASSWORD=$secret PGSSLMODE=require PGCONNECT_TIMEOUT=10 psql -Xqw -v ON_ERROR_STOP=1 -h "$host" -p "$PORT" -U "$master" "$DATABASE" ;;
    mysql) MYSQL_PWD=$secret mysql --ssl-mode=REQUIRED --connect-timeout=10 -h "$host" -P "$PORT" -u "$master" "$DATABASE" ;;
    mariadb) MYSQL_PWD=$secret mariadb --ssl --skip-ssl-verify-server-cert --connect-timeout=10 -h "$host" -P "$PORT" -u "$master" "$DATABASE" ;;
  esac
}

shard=0
for host in $HOSTS; do
  shard=$((shard + 1)) tries=0
  # A new address or a new master password takes a while to become effective.
  until echo 'SELECT 1;' | run_sql >/dev/null; do
    tries=$((tries + 1))
    [ "$tries" -lt 20 ] || exit 1
    sleep 10
  done
  if [ "$CLIENT" = psql ]; then statements=$(print_postgres); else statements=$(print_mysql); fi
  printf '%s\n' "$statements" | run_sql
done
`;
