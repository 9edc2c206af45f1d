"""Produces the evidence files of an audit_world.World with the real program, mock drivers and a mock BMC."""
import contextlib
import datetime
import json
import os
import pathlib
import re
import shutil
import subprocess
import time

from audit_world import round_trip_ms

MOCK_BMC = pathlib.Path(__file__).parents[2] / "tools/mock_bmc.py"


def wait_for(condition):
    deadline = time.monotonic() + 120
    while not (result := condition()):
        assert time.monotonic() < deadline, "a server did not start"
        time.sleep(0.02)
    return result


class Evidence(contextlib.ExitStack):
    def __init__(self, program, fakes, directory):
        super().__init__()
        self.directory = directory
        self.command = [program, "--clock-file", str(directory / "clock")]
        self.environment = os.environ | {"HOME": str(directory), "DAYMARK_HOME": str(directory / "fleet"), "DAYMARK_TPM": "none",
                                         "LD_LIBRARY_PATH": fakes, "DAYMARK_FAKE_NVML": str(directory / "gpus")}
        self.set_day(0)

    def set_day(self, day):
        self.offset = datetime.timedelta(days=day)
        self.write("clock", [int(self.offset.total_seconds() * 1000)])

    def write(self, name, lines):
        (self.directory / name).write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")

    def run(self, *arguments):
        """Returns the JSON output, with the exit status as "exit"."""
        done = subprocess.run([*self.command, "--json", *map(str, arguments)], cwd=self.directory, env=self.environment, capture_output=True, text=True)
        assert done.returncode in (0, 1), (arguments, done.stdout, done.stderr)
        return json.loads(done.stdout) | {"exit": done.returncode}

    @contextlib.contextmanager
    def server(self, log, *command):
        with open(self.directory / log, "w") as output:
            with subprocess.Popen(command, cwd=self.directory, env=self.environment, stdout=output, stderr=output) as process:
                try:
                    yield
                finally:
                    process.terminate()

    def start_bmc(self):
        """Returns the serials of its GPUs."""
        self.enter_context(self.server("bmc.log", MOCK_BMC, ".", "--servers", "1", "--retry-after", "0"))
        wait_for((self.directory / "bmcs.csv").exists)
        return re.findall(r"^\d+", (self.directory / "shipping.csv").read_text(), re.MULTILINE)

    @contextlib.contextmanager
    def beacons(self, sites, timed_site):
        """Runs a beacon at each site, which signs the round trip that a machine at `timed_site` would have."""
        with contextlib.ExitStack() as running:
            for port, site in sites.items():
                running.enter_context(self.server(f"{port}.log", *self.command, "beacon", "serve", "--key", f"{site.name}.key", "--location", site.place,
                                                  "--listen", f"127.0.0.1:{port}", "--simulate-lie-rtt-ms", str(round_trip_ms(site, timed_site))))
            wait_for(lambda: all(f":{port}" in (self.directory / f"{port}.log").read_text() for port in sites))
            yield

    def collect(self, name, stocktake, servers, sites):
        """Writes NAME.challenge for these servers, and their answers to the directory NAME."""
        self.set_day(stocktake.answered_on)
        self.write("list.csv", ["Serial,Model,Site"] + [f"{gpu.serial},H20,{one.listed_site.name}" for one in servers for gpu in one.gpus])
        options = [f"--site={site.name}={site.place},100" for site in sorted({one.listed_site for one in servers}, key=str)]
        beacons = dict(enumerate(sites, 24460))
        if stocktake.answered_on != stocktake.day:
            start = datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=stocktake.day)
            options, beacons = [f"--from={start:%Y-%m-%dT%H:%M:%SZ}"], {}
        options += [f"--beacon={site.name}.pub={site.place},127.0.0.1:{port}" for port, site in beacons.items()]
        self.run("stocktake", "new", "--list", "list.csv", "--window", "1h", "--out", f"{name}.challenge", *options)
        (self.directory / name).mkdir()
        for site in {one.timed_site for one in servers}:
            with self.beacons(beacons, site):
                for server in (one for one in servers if one.timed_site == site):
                    self.answer(name, server)

    def answer(self, name, server):
        site = "-".join(server.listed_site.name.upper()) if server.respells_site else server.listed_site.name
        command = ["stocktake", "answer", f"{name}.challenge", "--anyway", "--site", site]
        if server.has_bmc:
            self.write("erot-version", [server.firmware])
            self.run(*command, "--bmcs", "bmcs.csv", "--credentials", "credentials.csv", "--tls-ca", "tls-ca.pem", "--out", name)
            return
        lines = ["confidential on"]
        for gpu in server.gpus:
            lines += ["gpu", "name GH100" if server.names_chip_as_model else "name NVIDIA H20", f"uuid GPU-{gpu.serial}", f"serial {gpu.serial}",
                      f"vbios 96.00.88.00.{server.firmware:02}"] + [f"maker {self.directory}/maker {gpu.key}"] * bool(gpu.key)
        self.write("gpus", lines)
        if server.copies_old_answer:
            shutil.copy(self.directory / f"{server.name}.last", self.directory / name / f"{server.name}.answer")
        for attempt in range(server.answers):
            file = self.directory / name / f"{server.name}-{attempt}.answer"
            self.run(*command, "--host", server.name, "--out", file)
            shutil.copy(file, self.directory / f"{server.name}.last")

    @contextlib.contextmanager
    def fleet(self, site):
        """Runs a fleet of two simulated GPUs and a beacon at the site, until the beacon has measured them."""
        self.run("up", "--detach", "--enforce", "--chips", "simulated:2", "--location", site.place)
        try:
            wait_for(lambda: self.run("locate", "--all")["exit"] == 0)
            yield
        finally:
            self.run("down")

    def write_bundle(self, file):
        command = [*self.command, "bundle", "make", "--chip", "gpu0", "--out", file]
        wait_for(lambda: subprocess.run(command, cwd=self.directory, env=self.environment, capture_output=True).returncode == 0)

    def write_pings(self, pings):
        """Writes pings.json in the format of RIPE Atlas, from triples of a stated site, a network and a round trip."""
        entries = []
        for number, (site, network, milliseconds) in enumerate(pings, 1):
            entries += [{"id": number, "type": "Probe", "asn_v4": network, "geometry": {"type": "Point", "coordinates": [site.longitude, site.latitude]}},
                        {"type": "ping", "prb_id": number, "msm_id": 1, "dst_addr": "192.0.2.1", "min": milliseconds,
                         "timestamp": int(time.time() + self.offset.total_seconds())}]
        self.write("pings.json", [json.dumps(entries)])
