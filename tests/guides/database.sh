# shellcheck shell=bash
# For setup scripts: starts PostgreSQL on 127.0.0.1:5432 with TLS, and creates the database `fleet` for the role `daymark`.
# The password is in ~/.pgpass and the server's certificate in ~/store-ca.pem.
compgen -G '/usr/lib/postgresql/*/bin/postgres' >/dev/null || skip_guide "PostgreSQL is missing (script/bootstrap test services)"
[ "$(id -u)" = 0 ] || skip_guide "This guide needs root."
# In the machine's own network, port 5432 may belong to a real database.
grep -qz '^DAYMARK_GUIDE_NETWORK=' "/proc/$PPID/environ" || skip_guide "needs a network namespace of its own"

server=$GUIDE_SCRATCH/postgres
install -d -o nobody "$server"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=127.0.0.1 \
  -keyout "$server/tls.key" -out "$server/tls.pem"
chown nobody "$server"/tls.*
cp "$server/tls.pem" ~/store-ca.pem
printf '%s\n' "local all postgres trust" "hostssl fleet daymark 127.0.0.1/32 scram-sha-256" >"$server/hba"
"$GUIDE_SOURCE/tests/postgres/server.sh" "$server" listen_addresses=127.0.0.1 fsync=off "hba_file=$server/hba" \
  ssl=on "ssl_key_file=$server/tls.key" "ssl_cert_file=$server/tls.pem" >"$GUIDE_SCRATCH/postgres.log" 2>&1 &
for _ in {1..300}; do
  pg_isready --quiet --host "$server" --username postgres && break
  sleep 0.2
done

password=$(openssl rand -hex 16)
psql --quiet --host "$server" --username postgres -c "create user daymark password '$password'" -c "create database fleet owner daymark"
export PGPASSFILE=~/.pgpass
(umask 077 && echo "127.0.0.1:5432:fleet:daymark:$password" >"$PGPASSFILE")
