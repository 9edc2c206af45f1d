"""Files that comments and documents name must exist."""
import pathlib
import re

KINDS = "h|cc|c|md|py|sh|cmake|inc|def"
# A file's name, perhaps below folders: order/order.h, docs/spec/protocol.md, *_test.cc is no name.
NAMED = re.compile(rf"(?<![\w./<>{{}}*$~-])(?:\.\./)*((?:[\w.-]+/)*[\w-]+(?:\.[\w-]+)*\.(?:{KINDS}))(?![\w/*])")
ENDING = re.compile(rf"\.(?:{KINDS})\b")
COMMENT = re.compile(r"^\s*(?://|\*|/\*|#(?!\s*(?:include|define|if|e|pragma|undef)))(.*)$")
LINK = re.compile(r"\]\(([^)#\s]+)(?:#[^)\s]*)?\)")
SECTION_LINK = re.compile(r"\]\(([^)#:\s]*)#([^)\s]+)\)")


def anchors(page: pathlib.Path) -> set[str]:
    """The names that GitHub gives to the page's headings."""
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in re.findall(r"^#+ (.*)", page.read_text(), re.M)}


class NamedFiles:
    """Finds what is meant by a name: from the root, from the file's own folder, from a module's."""

    def __init__(self, root, names):
        self.root = root
        self.whole = set(names)
        self.ends = set()
        for name in names:
            parts = name.split("/")
            self.ends.update("/".join(parts[i:]) for i in range(len(parts)))

    def exists(self, name):
        """A word in capitals stands for any."""
        return name in self.ends or any(part.isupper() for part in re.split(r"[/._-]", name))

    def check(self, file, text):
        document = file.endswith(".md")
        for number, line in enumerate(text.splitlines(), 1):
            if document:
                yield from ((number, f"names {name}, which is no file") for name in self.broken_links(file, line))
                yield from ((number, f"links to {link}, which is no heading") for link in self.broken_section_links(file, line))
            if not ENDING.search(line):
                continue
            comment = line if document else (COMMENT.match(line) or [None, ""])[1]
            for name in NAMED.findall(re.sub(r"\S*://\S*", "", comment)):
                if not self.exists(name):
                    yield number, f"names {name}, which is no file"

    def broken_section_links(self, file, line):
        for target, anchor in SECTION_LINK.findall(line):
            page = (self.root / file).parent / target if target else self.root / file
            if page.is_file() and anchor not in anchors(page):
                yield f"{target}#{anchor}"

    def broken_links(self, file, line):
        folder = pathlib.PurePosixPath(file).parent
        for target in LINK.findall(line):
            if "://" in target:
                continue
            parts = []
            for part in (folder / target).parts:
                if part == "..":
                    parts = parts[:-1]
                else:
                    parts.append(part)
            path = "/".join(parts)
            if path not in self.whole and not any(name.startswith(path + "/") for name in self.whole):
                yield target
