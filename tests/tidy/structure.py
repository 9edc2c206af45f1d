"""Rules about the layout of the sources and the manual: small directories, shared headers, one JSON module and a short manual."""
import collections
import pathlib
import posixpath
import re
from collections.abc import Callable, Iterator

DIRECTORY_FILES, GUIDE_WORDS, MANUAL_WORDS = 60, 1200, 65000
SOURCE = re.compile(r"(src|cmd|capi|plugins|firmware|console/(core|src))/(?!.*(_test|_testing|\.test)\.).*\.(cc|h|c|ts|tsx)$")
INCLUDE = re.compile(r'^\s*#\s*include\s+"([^"]+)"', re.M)
JSON_MODULE = "src/host/daymark/base/json."
# These need what a parsed document cannot give: the exact text that a signature covers, or memory that does not grow with the file.
JSON_EVENT_READERS = ("/evidence/json_tree.cc", "/inventory/list/json_items.cc", "/telemetry/telemetry_query_parser.cc")
JSON_RULES = {
    r"[Jj]son::(parse|accept)\(": "parse JSON with base/json.h",
    r"(\.|->)dump\(": "print JSON with print_json",
    r"\bsax_parse\(": "parse JSON with base/json.h",
    r"^(\[\[nodiscard\]\] )?(const )?(std::string|(nlohmann::)?[Jj]son)[&*]? \w+\(const (nlohmann::)?[Jj]son& \w+,\s+[\w:&* ]+ (name|key|field)\)":
        "look up a JSON field with base/json.h",
}


def check_json(name: str, code: str) -> Iterator[tuple[int, str]]:
    if not SOURCE.match(name) or name.startswith(JSON_MODULE) or "/fake/" in name:
        return
    for pattern, rule in JSON_RULES.items():
        for found in re.finditer(pattern, code, re.M):
            if "sax_parse" not in pattern or not name.endswith(JSON_EVENT_READERS):
                yield code.count("\n", 0, found.start()) + 1, rule


def crowded_directories(names: list[str]) -> Iterator[str]:
    for directory, count in collections.Counter(posixpath.dirname(name) for name in names if SOURCE.match(name)).items():
        if count > DIRECTORY_FILES:
            yield f"{directory}: {count} source files, limit {DIRECTORY_FILES}"


def long_pages(root: pathlib.Path, names: list[str]) -> Iterator[str]:
    """Words are counted as by `wc -w`. The reference and the translations do not count."""
    words = {name: len((root / name).read_text().split()) for name in names if re.fullmatch(r"docs/(?!reference/)[^.]*\.md", name)}
    for name, count in words.items():
        if name.startswith("docs/guides/") and count > GUIDE_WORDS:
            yield f"{name}: guide of {count} words, limit {GUIDE_WORDS}"
    if sum(words.values()) > MANUAL_WORDS:
        yield f"docs: {sum(words.values())} words outside the reference, limit {MANUAL_WORDS}"


def include_path(name: str) -> str:
    return re.sub(r"^(src/(?!released)\w+|cmd/daymark)/", "", name)


class HeaderUsers:
    """Finds the private headers that only one file includes, apart from their own source.

    A test counts as a user. A header that another library or the program includes is its library's interface, and may have one user.
    """

    def __init__(self, root: pathlib.Path, library_of: Callable[[str], str]) -> None:
        lists = "".join(path.read_text() for path in (root / "cmake/public_headers.txt", root / "cmake/moves.txt") if path.exists())
        self.public = {"daymark/" + path.removeprefix("daymark/") for path in re.findall(r"\S+\.h\b", lists)}
        self.library_of = library_of
        self.headers: list[str] = []
        self.users: dict[str, set[str]] = collections.defaultdict(set)

    def add(self, name: str, text: str) -> None:
        if name.endswith(".h") and SOURCE.match(name) and include_path(name) not in (name, *self.public):
            self.headers.append(name)
        for path in INCLUDE.findall(text):
            self.users[path].add(name)

    def breaches(self) -> Iterator[str]:
        for header in self.headers:
            users = self.users[include_path(header)] - {header[:-1] + "cc"}
            if len(users) == 1 and self.library_of(user := min(users)) == self.library_of(header):
                yield f"{header}: only {user} includes this private header; merge the two"
            elif not users:
                yield f"{header}: no other file includes this private header"
