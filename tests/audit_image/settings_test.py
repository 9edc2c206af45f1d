"""Tests the image's reader of settings with this machine's tools, which `configure` uses, and with BusyBox if it is installed."""
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from audit_image.tools import GUEST_SCRIPTS

COLLECTOR = "collector = http://192.0.2.10:4470\n"
VALID = {"collector": "http://a.example:1", "address": "10.0.0.2/8", "gateway": "10.0.0.1", "dns": "10.0.0.3", "interface": "eth10", "vlan": "4094"}


class Settings(unittest.TestCase):
    environment: dict[str, str] | None = None

    def read(self, content: bytes, status: int) -> str:
        done = subprocess.run(["sh", GUEST_SCRIPTS / "read-settings"], input=content, stdout=subprocess.PIPE, env=self.environment)
        self.assertEqual(done.returncode, status, (content[:200], done.stdout))
        return done.stdout.decode("ascii")

    def test_prints_the_values_in_a_fixed_order(self) -> None:
        text = "\n".join(f"{name}={value}" for name, value in sorted(VALID.items()))
        self.assertEqual(self.read(text.encode(), 0), "|".join(VALID.values()) + "\n")

    def test_accepts_files_from_windows(self) -> None:
        text = "\ufeff\tCollector = HTTP://A.Example/ # 新加坡\r\n\r\nADDRESS=DHCP\r\nInterface = 52-54-00-AB-CD-EF \r\n"
        for encoding in ("utf-8", "utf-16-le", "utf-16-be"):
            self.assertEqual(self.read(text.encode(encoding), 0), "http://a.example||||52:54:00:ab:cd:ef|\n")

    def test_the_template_sets_nothing_and_has_valid_examples(self) -> None:
        template = (GUEST_SCRIPTS / "settings.txt").read_bytes()
        self.assertIn("No collector is set", self.read(template, 1))
        self.assertNotIn("||", self.read(b"\n".join(line[1:] for line in template.splitlines() if b"=" in line), 0))

    def test_names_an_invalid_line(self) -> None:
        for line in ("vlan", "vlan =", "vlan = 0", "vlan = 4095", "vlan = 010", "PATH = /run", "address = 10.0.0.2", "address = 10.0.0.256/8",
                     "address = 10.0.0.2/33", "dns = 10.0.1", "interface = ../lo", "interface = 52:54:00:12:34", "collector = https://a",
                     "collector = http://a:65536", "collector = http://a/b", "collector = http://u@a", "collector = http://10.0.1"):
            self.assertIn(f"Line 2 of settings.txt is invalid: {line}\n", self.read(f"# comment\n{line}\n{COLLECTOR}".encode(), 1))

    def test_no_value_can_carry_a_command_or_an_option(self) -> None:
        for name, value in VALID.items():
            for pattern in ("{};id", "{}|1", "$(id){}", "{} --tpm x", "-{}", "{}*"):
                self.assertIn(f'"{name}" must be', self.read(f"{name} = {pattern.format(value)}".encode(), 1))

    def test_refuses_inconsistent_settings(self) -> None:
        self.assertIn("given twice", self.read(2 * COLLECTOR.encode(), 1))
        self.assertIn("needs a static", self.read(f"{COLLECTOR}gateway = 10.0.0.1".encode(), 1))
        self.assertIn('needs the setting "dns"', self.read(b"collector = http://a.example\naddress = 10.0.0.2/8", 1))

    def test_shows_only_short_printable_text(self) -> None:
        self.assertRegex(self.read(b"\x1b[2J\x9b" * 50000, 1), r"\A([ -~]{1,130}\n){2}\Z")


@unittest.skipUnless(shutil.which("busybox"), "BusyBox is not installed")
class SettingsWithBusyBox(Settings):
    def setUp(self) -> None:
        directory = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, directory)
        for applet in ("sh", "head", "tr", "awk"):
            Path(directory, applet).symlink_to(str(shutil.which("busybox")))
        self.environment = {"PATH": directory}


if __name__ == "__main__":
    unittest.main()
