"""A deployment made by `daymark up`: a founding machine, joined hosts and a pod register, each host on a stepped clock."""
import contextlib
import json
import os
import pathlib
import random
import signal
import socket
import subprocess
import time
import urllib.error
import urllib.request

HOUR = 3_600_000
PATIENCE_S = float(os.environ.get("DAYMARK_PATIENCE_S", 50))


def eventually(condition, seconds=PATIENCE_S):
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.25)
    return True


def reserve_ports(count):
    """The first of some free ports in a row, below the range of the other tests, and a socket that keeps other deployments from them."""
    while True:
        first = random.SystemRandom().randrange(11_000, 14_900, 40)
        try:
            with contextlib.ExitStack() as on_error:
                reservation = on_error.enter_context(socket.create_server(("127.0.0.1", first + 39)))
                for port in range(first, first + count):
                    socket.create_server(("127.0.0.1", port)).close()
                on_error.pop_all()
            return first, reservation
        except OSError:
            continue


class Machine:
    def __init__(self, site, name):
        self.site, self.name, self.home = site, name, site.work / name
        self.clock = site.work / f"{name}.clock"
        self.error_ms = 0
        self.home.mkdir()
        pathlib.Path(f"{self.clock}.services").symlink_to(f"{site.clock}.services")
        self.set_clock()

    def set_clock(self):
        new = self.clock.with_suffix(".new")
        if self.error_ms:
            new.write_text(f"{self.site.now_ms + self.error_ms}\n")
        else:
            new.symlink_to(self.site.clock)
        new.replace(self.clock)

    def command(self, *words):
        return [self.site.program, "--clock-file", str(self.clock), *map(str, words)]

    def environment(self):
        return {**os.environ, "DAYMARK_HOME": str(self.home), "DAYMARK_HOST_NAME": self.name}

    def run(self, *words):
        """The exit status and the JSON answer."""
        done = subprocess.run(self.command("--json", *words), env=self.environment(), capture_output=True, text=True, check=False)
        return done.returncode, json.loads(done.stdout) if done.stdout else {"status": done.returncode, "stderr": done.stderr}

    def succeeds(self, *words):
        return self.run(*words)[0] == 0

    def must(self, *words):
        status, answer = self.run(*words)
        if status != 0:
            raise RuntimeError(f"{self.name}: daymark {' '.join(map(str, words))}: {answer}")
        return answer

    def chips(self):
        return self.run("status")[1].get("chips", [])

    def credential(self, role):
        return (self.home / "client" / f"{role}.credential").read_text().strip()

    def supervisor(self):
        return int((self.home / "process").read_text())

    def signal_part(self, words, number):
        subprocess.run(["pkill", f"-{int(number)}", "-P", str(self.supervisor()), "-f", words], check=False)

    def reboot(self):
        self.run("down")
        self.must("up", "--detach")


class Site:
    def __init__(self, program, work):
        self.program, self.work, self.now_ms = program, pathlib.Path(work), 0
        self.clock = self.work / "clock"
        self.clock.write_text("0\n")
        pathlib.Path(f"{self.clock}.services").mkdir()
        self.port, self.reservation = reserve_ports(30)
        self.url = f"http://127.0.0.1:{self.port}"
        self.machines = [Machine(self, name) for name in ("fleet", "honest", "rogue")]
        self.fleet, self.honest, self.rogue = self.machines
        self.register = self.signer = None

    def add_machine(self, kind):
        self.machines.append(Machine(self, f"{kind}{len(self.machines)}"))
        return self.machines[-1]

    def step(self, hours, wait=True):
        """Returns when the services have caught up. While one of them is made to hang, `wait` must be false."""
        self.now_ms += int(hours * HOUR)
        for machine in self.machines:
            machine.set_clock()
        if wait:
            self.fleet.must("clock", "advance", f"{int(hours * 3600)}s")
        else:
            self.clock.with_suffix(".new").write_text(f"{self.now_ms}\n")
            self.clock.with_suffix(".new").replace(self.clock)

    def http(self, path, credential, body=None):
        """The status and the body."""
        request = urllib.request.Request(self.url + path, body, {"Authorization": f"Bearer {credential}"})
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=PATIENCE_S) as answer:
                return answer.status, answer.read()
        except urllib.error.HTTPError as refusal:
            return refusal.code, refusal.read()

    def read(self, path):
        return self.http(path, self.fleet.credential("operator"))[1]

    def start_register(self):
        self.register = subprocess.Popen(self.fleet.command("pod", "serve", "--port", self.port + 6), env=self.fleet.environment(),
                                         stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        eventually(lambda: self.fleet.succeeds("pod", "use", self.fleet.home / "pods/socket"))

    def stop_register(self):
        if self.register:
            self.register.terminate()
            self.register.wait()
        self.register = None

    def start_signer(self, key, access):
        """Runs the authority party's signer apart from the installation, with no credential but its key."""
        self.stop_signer()
        words = self.fleet.command("signer", "run", "--key", key, "--rules", access / "rules.json", "--authority", self.url)
        with open(self.fleet.home / "log/signer.log", "a", encoding="utf-8") as log:
            self.signer = subprocess.Popen(words, env={**os.environ, "DAYMARK_HOME": str(self.work / "signer")}, stdout=log, stderr=log)

    def stop_signer(self):
        if self.signer:
            self.signer.terminate()
            self.signer.wait()
        self.signer = None

    def close(self):
        self.stop_signer()
        self.stop_register()
        for machine in self.machines:
            if (machine.home / "process").exists():
                with contextlib.suppress(ProcessLookupError):
                    os.kill(machine.supervisor(), signal.SIGCONT)
                machine.signal_part("serve", signal.SIGCONT)
                machine.run("down")
        self.reservation.close()
