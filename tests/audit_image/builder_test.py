"""Tests the parts of the image builder that need no Debian packages. audit_image.sh compares its predictions with real boots."""
import gzip
import hashlib
import lzma
import os
import shutil
import struct
import tempfile
import unittest
from pathlib import Path

from audit_image import cli, driver, initrd, measurements, medium, packages, uki
from audit_image.modules import Kernel
from audit_image.root import Verity
from audit_image.staging import CXX_RUNTIME, LIBRARIES, Staging
from audit_image.tools import ImageError, run

CHECKSUM, CERTIFICATE_ENTRY = 152, 232


def pe_file(sections: dict[str, bytes], signature: bytes = b"") -> bytes:
    header, body = bytearray(512), b""
    struct.pack_into("<2s58xI4s2xH12xH", header, 0, b"MZ", 64, b"PE", len(sections), 240)
    for index, (name, content) in enumerate(sections.items()):
        padded = content + bytes(-len(content) % 512)
        struct.pack_into("<8sI4xII", header, 328 + 40 * index, name.encode(), len(content), len(padded), len(header) + len(body))
        body += padded
    body += b"symbols."
    struct.pack_into("<II", header, CHECKSUM - 4, len(header), sum(signature))
    struct.pack_into("<II", header, CERTIFICATE_ENTRY, len(header) + len(body), len(signature))
    return bytes(header) + body + signature


class Measurements(unittest.TestCase):
    PARTS = {".osrel": b"ID=a", ".cmdline": b"quiet", ".initrd": b"archive", ".linux": pe_file({".text": b"kernel"})}

    def test_authenticode_covers_all_but_checksum_and_signature(self) -> None:
        plain = pe_file(self.PARTS)
        expected = hashlib.sha256(plain[:CHECKSUM] + plain[CHECKSUM + 4:CERTIFICATE_ENTRY] + plain[CERTIFICATE_ENTRY + 8:]).digest()
        self.assertEqual(measurements.authenticode(pe_file(self.PARTS, b"signature")), expected)

    def test_sections_have_no_padding(self) -> None:
        self.assertEqual(measurements.sections(pe_file(self.PARTS)), self.PARTS)

    def test_a_separator_gives_the_value_of_an_unused_firmware_pcr(self) -> None:
        self.assertEqual(measurements.extend([measurements.sha256(bytes(4))]).hex(), "3d458cfe55cc03ea1f443f1562beec8df51c75e14a9fcf9a7234a13f198e7969")

    def test_each_section_changes_its_pcrs(self) -> None:
        before = measurements.predict(pe_file(self.PARTS))
        self.assertEqual(list(before), ["4", "9", "11", "12", "13"])
        for name, expected in {".osrel": "4 11", ".linux": "4 11", ".cmdline": "4 9 11", ".initrd": "4 9 11"}.items():
            after = measurements.predict(pe_file(self.PARTS | {name: self.PARTS[name] + b"x"}))
            self.assertEqual([index for index in before if before[index] != after[index]], expected.split())

    def test_only_a_driver_postpones_lockdown(self) -> None:
        plain, with_driver = (set(uki.command_line(Verity("ab", 1, 2), has_driver).split()) for has_driver in (False, True))
        self.assertEqual(plain - with_driver, {"lockdown=confidentiality"})


class Files(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.directory)

    def write(self, name: str, content: bytes = b"") -> Path:
        path = self.directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
        return path

    def kernel(self) -> Kernel:
        self.write("boot/vmlinuz-6.12.1")
        for name, needs in {"nic": b"mii-bus,core", "mii-bus": b"core", "core": b"", "unused": b""}.items():
            self.write(f"lib/modules/6.12.1/kernel/{name}.ko.xz", lzma.compress(b"\0depends=" + needs + b"\0", preset=0))
        return Kernel(self.directory)

    def test_modules_follow_their_dependencies(self) -> None:
        kernel = self.kernel()
        name = kernel.add_module(self.write("gpu-uvm.ko", b"\0depends=nic\0vermagic=6.12.1 SMP \0"))
        self.assertEqual([module.name for module in kernel.with_dependencies([name, "core"])], ["core", "mii_bus", "nic", "gpu_uvm"])

    def test_refuses_modules_that_would_not_load(self) -> None:
        kernel = self.kernel()
        self.assertRaisesRegex(ImageError, "linux-headers-6.12.1", kernel.add_module, self.write("gpu.ko", b"\0vermagic=6.12.10 SMP\0"))
        name = kernel.add_module(self.write("uvm.ko", b"\0depends=gpu\0vermagic=6.12.1 SMP\0"))
        self.assertRaisesRegex(ImageError, "module gpu is needed", kernel.with_dependencies, [name])

    def test_an_absolute_link_stays_in_the_packages(self) -> None:
        (self.directory / "link").symlink_to("/bin/sh")
        self.assertIsNone(packages.find(self.directory, "link"))
        inside = self.write("bin/sh")
        self.assertEqual(packages.find(self.directory, "absent", "link"), inside)

    @unittest.skipUnless(os.uname().machine == "x86_64", "the image is for x86-64")
    def test_only_a_packaged_libstdcxx_that_is_too_old_is_replaced(self) -> None:
        for name in ("bin/busybox", "lib64/ld-linux-x86-64.so.2"):
            self.write(f"tree/{name}")
        program, packaged = self.directory / "program", self.write(f"tree/{LIBRARIES}/{CXX_RUNTIME}")
        run("c++", "-o", program, self.write("program.cc", b"int main() { throw 1; }"))
        run("cc", "-shared", "-o", packaged, self.write("empty.c", b"int unused;"))
        old = Staging(self.directory / "old", self.directory / "tree")
        old.add("bin/program", program)
        staged = (old.directory / LIBRARIES / CXX_RUNTIME).read_bytes()
        self.assertIn(b"CXXABI_1.3", staged)
        self.assertEqual(old.host_libraries[CXX_RUNTIME], hashlib.sha256(staged).hexdigest())

        packaged.write_bytes(staged)
        recent = Staging(self.directory / "recent", self.directory / "tree")
        recent.add("bin/program", program)
        self.assertNotIn(CXX_RUNTIME, recent.host_libraries)

    def test_the_initrd_ignores_times_and_the_order_of_creation(self) -> None:
        for time, name in enumerate(("one/a", "one/b", "two/b", "two/a")):
            os.utime(self.write(name, b"12345"), (time, time))
        archive = initrd.archive(self.directory / "one")
        self.assertEqual(archive, initrd.archive(self.directory / "two"))
        self.assertEqual(gzip.decompress(archive)[110:126], b"a\x0012345\0\0\x00070701")

    def test_refuses_a_driver_with_misplaced_files(self) -> None:
        self.assertRaisesRegex(ImageError, "not a driver directory", driver.check_layout, self.directory)
        self.write("lib/libgpu.so", b"\x7fELF\x01".ljust(18, b"\0") + b"\x03\0")
        self.assertRaisesRegex(ImageError, "not a shared library for x86-64", driver.check_layout, self.directory)
        self.write("lib/libgpu.so", b"\x7fELF\x02".ljust(18, b"\0") + b"\x3e\0")
        driver.check_layout(self.directory)
        self.write("gpu.ko")
        self.assertRaisesRegex(ImageError, "gpu.ko is not expected", driver.check_layout, self.directory)

    def test_finds_partitions_only_in_a_complete_audit_image(self) -> None:
        image = bytearray(100 * 512)
        struct.pack_into("<II", image, 486, 90, 10)
        self.assertRaisesRegex(ImageError, "not an audit image", medium.partition_offset, self.write("a.iso", image), 3)
        struct.pack_into("32s", image, 32808, b"DAYMARK_AUDIT".ljust(32))
        self.assertEqual(medium.partition_offset(self.write("a.iso", image), 3), 90 * 512)
        self.assertRaisesRegex(ImageError, "incomplete", medium.partition_offset, self.write("a.iso", image[:-1]), 3)

    def test_writes_only_to_image_files(self) -> None:
        cli.check_output(self.write("old.iso"))
        os.mkfifo(self.directory / "device.iso")
        for name in ("audit.json", "device.iso", "absent/audit.iso"):
            self.assertRaises(ImageError, cli.check_output, self.directory / name)


if __name__ == "__main__":
    unittest.main()
