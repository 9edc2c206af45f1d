"""Checks that the manual's table of stored formats agrees with the code: format_versions.py SOURCE_DIR.

It finds every text marker such as "daymark-bundle-v1" and every constant NAME_version by itself, so a new format of either kind fails
until it is listed. It cannot notice a format that changes without a new version.
"""
import pathlib
import re
import sys
from collections.abc import Iterator

PAGE = "docs/reference/formats.md"
CONSTANT = r"constexpr [\w:]+ \w+_version = (\d+);"
LITERAL = r"open_array\([^;]*\);\s*\w+\.put_unsigned\((\d+)\);"
# For each row whose version is not in a text marker: a pattern, and the files in which its highest match is the version.
# A pattern without a group is counted instead.
NUMBERS = {
    "SQLite schema": (r"std::array<std::string_view, (\d+)> schema\b", "authority/storage/sqlite_records.cc"),
    "PostgreSQL schema": (r"\{\w+, (?:true|false)\}", "authority/postgres/schema.cc"),
    "Licence batch": (LITERAL, "authority/licences/leaf_archive.cc"),
    "Charter": (r"enum class Edition [^}]*= (\d+),?\s*\}", "order/edition.h"),
    "Licence, renewal request, order receipt and emergency grant": (r"second = (\d+)", "order/edition.h"),
    "Attestation": (r'governor-attestation-(\d+)"', "governor/documents.h"),
    "Order, appeal and finding": (LITERAL, "order/draft.cc order/content_writer.cc order/signed_file.cc order/finding.cc order/finding_file.cc"),
    "Permit": (CONSTANT, "governor/documents.cc"),
    "Round-trip receipt": (CONSTANT, "ranging/receipt.cc ranging/receipt_batch.cc"),
    "Beacon mesh": (CONSTANT, "ranging/mesh.cc"),
    "TPM identity, enrolment and attestation": (CONSTANT, "evidence/tpm/tpm_binding.cc"),
    "TPM activation": (CONSTANT, "evidence/tpm/tpm_activation.cc"),
    "Returned board": (LITERAL, "inventory/census/board_return.cc"),
    "Governor state": (LITERAL, "governor/state_write.cc"),
    "TPM-sealed key": (CONSTANT, "tpm/sealed_file.cc"),
    "Usage record": (CONSTANT, "ledger/record.cc"),
    "Usage summary": (CONSTANT, "usage/billing/summary.cc"),
    "Cluster quota allocation": (CONSTANT, "gate/cluster/allocation_files.cc"),
    "Cluster quota log entry": (CONSTANT, "cluster/log_entry.cc"),
    "Usage proof": (CONSTANT, "usage/disclosure/disclosure_format_internal.h"),
    "Egress record": (CONSTANT, "egress/record_form.cc"),
    "Stocktake statement": (CONSTANT, "inventory/stocktake/answer.cc"),
    "Unseal request": (LITERAL, "sealing/request.cc"),
    "Key grant": (LITERAL, "sealing/release.cc"),
}
# The constants in these paths belong to network messages or to third-party formats.
NOT_STORED = ("base/frame.h", "governor/message.h", "ranging/packet.cc", "ranging/session.cc", "gate/cluster/quota_protocol.cc",
              "device/", "evidence/tokens/")
MARKER = r"(daymark[ -][a-z -]+[ -]v?|c2sp\.org/tlog-proof@v|D[A-Z]{2})(\d+)"
# These strings look like markers, but are only hashed or signed.
PURPOSE = re.compile(r'(?:purpose =|\b(?:tagged_hash|derive|derive_from|number_for|hash_roots|bytes_of|view_of)\((?:\w+,)?)\s*"[^"]*"')


def read_sources(root: pathlib.Path) -> dict[str, str]:
    """The product's code without comments, by its path after daymark/."""
    sources: dict[str, str] = {}
    for top in (*root.glob("src/*/daymark"), root / "cmd/daymark"):
        for path in top.rglob("*"):
            if path.suffix in (".cc", ".h") and not path.stem.endswith(("_test", "_testing")):
                name = str(path.relative_to(top))
                sources[name] = sources.get(name, "") + re.sub(r"//.*", "", path.read_text(encoding="utf-8"))
    return sources


def read_rows(page: str) -> dict[str, tuple[int, str]]:
    """The version and the marker of each format that has a version, by its name without the remark in parentheses."""
    rows = re.findall(r"^\| ([^|]+) \| (\d+) \|([^|]*)\|", page, re.M)
    return {name.partition(" (")[0]: (int(version), marker) for name, version, marker in rows}


def check_numbers(rows: dict[str, tuple[int, str]], sources: dict[str, str]) -> Iterator[str]:
    for name, (pattern, files) in NUMBERS.items():
        for file in files.split():
            found = re.findall(pattern, sources.get(file, ""))
            version = max(map(int, found), default=0) if re.compile(pattern).groups else len(found)
            if not found:
                yield f'The version of "{name}" is no longer found in {file}. Update NUMBERS in this test.'
            elif name not in rows or rows[name][0] != version:
                yield f'The table must give "{name}" the version {version}, as {file} does.'
    known = {file for pattern, files in NUMBERS.values() if pattern == CONSTANT for file in files.split()}
    for file, text in sources.items():
        if file not in known and not file.startswith(NOT_STORED) and re.search(CONSTANT, text):
            yield f"{file} has a version constant. Add it to the table and to NUMBERS in this test, or to NOT_STORED."


def check_markers(rows: dict[str, tuple[int, str]], sources: dict[str, str]) -> Iterator[str]:
    newest: dict[str, int] = {}
    quoted = re.compile(rf'"{MARKER}(?:"|\\n)')
    for text in filter(quoted.search, sources.values()):
        for stem, number in quoted.findall(PURPOSE.sub("", text)):
            newest[stem] = max(newest.get(stem, 0), int(number))
    for name, (version, cell) in rows.items():
        markers = re.findall(f"`{MARKER}`", cell)
        if not markers and name not in NUMBERS:
            yield f'Nothing checks the version of "{name}". Add it to NUMBERS in this test.'
        for stem, number in markers:
            in_code = newest.pop(stem, None)
            if not in_code == int(number) == version:
                yield f'"{name}" has the version {version} and the marker `{stem}{number}`, but the code has {in_code or "no such marker"}.'
    yield from (f"The table lacks the marker `{stem}{number}`." for stem, number in newest.items())


def main(root: pathlib.Path) -> int:
    rows, sources = read_rows((root / PAGE).read_text(encoding="utf-8")), read_sources(root)
    problems = [*check_numbers(rows, sources), *check_markers(rows, sources)]
    for problem in problems:
        print(f"{PAGE}: {problem}")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1])))
