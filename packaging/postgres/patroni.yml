# Patroni settings for a three-host PostgreSQL cluster that authority replicas share. tests/replicas/faults uses this file.
#
# Put this file in a directory together with a file of per-host settings like these, and run `patroni DIRECTORY`:
#
#   name: host1
#   restapi: {listen: 192.0.2.11:8008, connect_address: 192.0.2.11:8008, authentication: {username: patroni, password: …}}
#   etcd: {hosts: [192.0.2.11:2379, 192.0.2.12:2379, 192.0.2.13:2379]}
#   postgresql:
#     listen: 192.0.2.11:5432
#     connect_address: 192.0.2.11:5432
#     data_dir: /var/lib/postgresql/15/daymark
#     bin_dir: /usr/lib/postgresql/15/bin
#     authentication: {superuser: {password: …}, replication: {password: …}, rewind: {password: …}}
#     pg_hba: [local all all peer, "host all,replication all 192.0.2.0/24 scram-sha-256"]
#
# Use `etcd`, not `etcd3`, with Patroni 3.0.2 (Debian 12), and start etcd with `--enable-v2 --pre-vote`. Over `etcd3` that
# version writes the leader's key without comparing it first. A primary that returns from a partition can then replace its successor,
# and acknowledged commits are lost. This is fixed in https://github.com/patroni/patroni/pull/2689.
#
# The `bootstrap` settings apply only when the cluster first starts. To change them later, use `patronictl edit-config`.
scope: daymark

bootstrap:
  dcs:
    # A lost primary is replaced after `ttl`. Keep loop_wait + 2 * retry_timeout <= ttl, so that an isolated primary
    # has stepped down by then. These values are tested with Patroni 3.0. A version that requires a longer ttl adds the
    # difference to each failover.
    ttl: 10
    loop_wait: 1
    retry_timeout: 4
    # A commit is on two hosts before it is acknowledged, and only a host that has all commits is promoted. Without
    # `strict`, a primary that has lost its standbys continues alone, and a failover could roll back a signed log head.
    synchronous_mode: true
    synchronous_mode_strict: true
    # The synchronous standby has every acknowledged commit, however far it lags in other WAL. With the default limit of 1 MiB,
    # Patroni would promote no host after a crash during heavy writing.
    maximum_lag_on_failover: 1099511627776
    # A primary that crashed is replaced immediately, because it would not restart if its disk is full.
    primary_start_timeout: 0
    postgresql:
      use_pg_rewind: true
      # If a rewind fails on a full disk, the former primary can never start again, so Patroni makes a fresh copy.
      remove_data_directory_on_rewind_failure: true
      parameters:
        synchronous_commit: "on"
        # Let Patroni handle crashes.
        restart_after_crash: "off"
        # Commits wait for an unreachable standby until this timeout, which is a minute by default.
        wal_sender_timeout: 5s
        wal_receiver_timeout: 5s
        # Standbys must find a new primary quickly, because its commits wait for them.
        wal_retrieve_retry_interval: 1s
        # A standby that stays offline must not fill the primary's disk.
        max_slot_wal_keep_size: 8GB
        # The default is at most one WAL segment.
        wal_buffers: 16MB
  initdb:
    - encoding: UTF8
    - locale: C
    - data-checksums
    # A standby that reconnects receives the current WAL segment from its start, and commits wait for that. On a congested link,
    # the default of 16 MB can stop commits for minutes. `patronictl edit-config` cannot change this size later.
    - wal-segsize: "1"

postgresql:
  use_unix_socket: true
  authentication:
    superuser: {username: postgres}
    replication: {username: replicator}
    rewind: {username: rewinder}
  basebackup:
    checkpoint: fast
