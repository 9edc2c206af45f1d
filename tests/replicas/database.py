"""PostgreSQL under Patroni, and etcd, on each host; each database on a small disk of its own."""
import contextlib
import errno
import json
import os
import shutil
import signal
from pathlib import Path

from network import HOSTS, PREFIX, address, inside
from processes import Failure, Processes, run, wait_for
from web import Server

PROGRAMS = Path("/usr/lib/postgresql/15/bin")
NEEDED = (PROGRAMS / "postgres", Path("/usr/bin/patroni"), Path("/usr/bin/etcd"), Path("/usr/sbin/nft"))
PASSWORD = "rehearsal"
PRIMARY, SYNCHRONOUS, ASYNCHRONOUS = "primary", "synchronous standby", "other standby"
SWITCH_WAL = "select pg_logical_emit_message(false, '', ''), pg_switch_wal()"


class Database:
    url = "postgres://daymark@" + ",".join(f"{address(host)}:5432" for host in HOSTS) + "/daymark"

    def __init__(self, work: Path, processes: Processes, recommended: Path) -> None:
        self._work, self._processes, self._recommended = work, processes, recommended
        self.password_file = work / "pgpass"

    def start(self) -> None:
        for host in HOSTS:
            self._start_etcd(host)
            self._furnish(host)
        for host in HOSTS:
            self.start_patroni(host)
        primary = self.roles()[PRIMARY]
        self._sql(primary, "postgres", f"create role daymark login password '{PASSWORD}'")
        self._sql(primary, "postgres", "create database daymark owner daymark")
        self.password_file.touch(0o600)
        self.password_file.write_text(f"*:*:daymark:daymark:{PASSWORD}\n")

    def roles(self) -> dict[str, int]:
        """The host of each role, once the cluster could stand the loss of any."""
        return wait_for("a primary with two standbys", self._roles_if_whole, limit_s=120, pause_s=0.25)

    def query(self, sql: str) -> str:
        primaries = wait_for("a primary", lambda: [host for host in HOSTS if _patroni(host).ask("/primary").status == 200])
        return self._sql(primaries[0], "daymark", sql)

    def start_patroni(self, host: int) -> None:
        owner = ["setpriv", "--reuid", "nobody", "--regid", "nogroup", "--clear-groups"]  # PostgreSQL refuses root
        self._processes.start(f"patroni{host}", [*inside(host), *owner, "patroni", self._home(host) / "settings"])

    def kill(self, host: int) -> None:
        """Patroni and every process of PostgreSQL, which has left Patroni's session."""
        self._processes.stop(f"patroni{host}", signal.SIGKILL)
        wait_for("PostgreSQL to die", lambda: not _kill_all_in(self._disk(host) / "data"), pause_s=0.01)

    def hold_back_wal(self, host: int) -> None:
        """Makes the standbys lag by WAL that holds no commit, for long enough that Patroni records the primary's position."""
        for pid in self._sql(host, "postgres", "select pid from pg_stat_replication").split():
            os.kill(int(pid), signal.SIGSTOP)
        position = int(self._sql(host, "postgres", *[SWITCH_WAL] * 3, "select pg_current_wal_lsn() - '0/0'").split()[-1])

        def recorded() -> int:
            status = Server(address(host), 2379).ask("/v2/keys/service/daymark/status").json()
            return int(json.loads(status["node"]["value"])["optime"])

        wait_for("Patroni to record the position", lambda: recorded() >= position)

    def nearly_fill_wal_segment(self, host: int) -> None:
        """Starts a segment, fills 90% of it, and waits until both standbys have received that."""
        position = self._sql(host, "postgres", SWITCH_WAL,
                             "select pg_logical_emit_message(true, '', repeat('x', setting::int / 10 * 9)) "
                             "from pg_settings where name = 'wal_segment_size'").split()[-1]
        arrived = f"select count(*) from pg_stat_replication where flush_lsn >= '{position}'"
        wait_for("the standbys to receive the WAL", lambda: int(self._sql(host, "postgres", arrived)) == 2)

    def disconnect_standbys(self, host: int) -> None:
        self._sql(host, "postgres", "select pg_terminate_backend(pid, 5000) from pg_stat_replication")

    def fill_disk(self, host: int) -> None:
        with (self._disk(host) / "ballast").open("ab", buffering=0) as ballast:
            try:
                os.posix_fallocate(ballast.fileno(), 0, max(1, shutil.disk_usage(self._disk(host)).free - (4 << 20)))
                while True:
                    ballast.write(bytes(4096))
            except OSError as error:
                if error.errno != errno.ENOSPC:
                    raise

    def panics(self, host: int) -> int:
        return (self._processes.logs / f"patroni{host}.log").read_text(errors="replace").count("PANIC:")

    def exhaust_wal(self, host: int, earlier_panics: int) -> None:
        """Uses up the segments that were made ahead, as more traffic would, until the server has panicked once more."""
        def step() -> bool:
            self.fill_disk(host)  # a checkpoint may have made room
            with contextlib.suppress(Failure):
                self._sql(host, "postgres", f"{SWITCH_WAL} from generate_series(1, 512)")
            return self.panics(host) > earlier_panics

        wait_for("the primary to run out of room for its WAL", step, limit_s=20)

    def free_disk(self, host: int) -> None:
        (self._disk(host) / "ballast").unlink()

    def _home(self, host: int) -> Path:
        return self._work / f"host{host}"

    def _disk(self, host: int) -> Path:
        return self._home(host) / "disk"

    def _sql(self, host: int, database: str, *statements: str) -> str:
        return run(PROGRAMS / "psql", "-XAt", "-h", self._home(host), "-U", "postgres", database,
                   *(f"--command={statement}" for statement in statements))

    def _roles_if_whole(self) -> dict[str, int] | None:
        members = _patroni(HOSTS[0]).ask("/cluster").json()["members"]
        hosts = {member["role"]: int(member["name"][-1]) for member in members if member.get("state") == "running"}
        if set(hosts) != {"leader", "sync_standby", "replica"}:
            raise Failure(json.dumps(members))
        # What etcd holds may be a round old.
        standbys = _patroni(hosts["leader"]).ask("/primary").json().get("replication", [])
        streaming = {one["application_name"]: one["sync_state"] for one in standbys if one["state"] == "streaming"}
        if streaming != {f"host{hosts['sync_standby']}": "sync", f"host{hosts['replica']}": "async"}:
            raise Failure(json.dumps(standbys))
        return {PRIMARY: hosts["leader"], SYNCHRONOUS: hosts["sync_standby"], ASYNCHRONOUS: hosts["replica"]}

    def _start_etcd(self, host: int) -> None:
        peer, client = f"http://{address(host)}:2380", f"http://{address(host)}:2379"
        everybody = ",".join(f"host{other}=http://{address(other)}:2380" for other in HOSTS)
        self._processes.start(f"etcd{host}", [
            *inside(host), "etcd", "--name", f"host{host}", "--data-dir", self._work / f"etcd{host}",
            "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", everybody,
            "--listen-client-urls", client, "--advertise-client-urls", client, "--enable-v2", "--pre-vote"])

    def _furnish(self, host: int) -> None:
        settings = self._home(host) / "settings"
        settings.mkdir(parents=True)
        shutil.copyfile(self._recommended, settings / "1-recommended.yml")
        (settings / "2-host.yml").write_text(json.dumps(self._own_settings(host)))
        self._disk(host).mkdir()
        # Each full disk and each rewind leaves WAL behind: an hour of them must fit.
        run("mount", "-t", "tmpfs", "-o", "size=2g", "tmpfs", self._disk(host))
        run("chown", "-R", "nobody", self._home(host))

    def _own_settings(self, host: int) -> dict[str, object]:
        """Names, addresses, passwords, and sizes that fit the disk. Nothing about time or durability."""
        api, sql = str(_patroni(host)), f"{address(host)}:5432"
        sizes = {"shared_buffers": "32MB", "min_wal_size": "32MB", "max_wal_size": "128MB"}
        return {
            "name": f"host{host}",
            "restapi": {"listen": api, "connect_address": api},
            "etcd": {"hosts": [f"{address(other)}:2379" for other in HOSTS]},
            "postgresql": {
                "listen": sql, "connect_address": sql, "bin_dir": str(PROGRAMS),
                "data_dir": str(self._disk(host) / "data"), "pgpass": str(self._home(host) / "pgpass"),
                "authentication": {user: {"password": PASSWORD} for user in ("superuser", "replication", "rewind")},
                "pg_hba": ["local all,replication all trust", f"host all,replication all {PREFIX}.0/24 scram-sha-256"],
                "parameters": {"unix_socket_directories": str(self._home(host)), **sizes}}}


def _patroni(host: int) -> Server:
    return Server(address(host), 8008)


def _kill_all_in(folder: Path) -> int:
    """Those of the sandbox's processes that work in this folder; how many there were."""
    found = 0
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (process / "cwd").readlink() == folder:
                os.kill(int(process.name), signal.SIGKILL)
                found += 1
    return found
