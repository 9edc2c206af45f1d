"""Keeps the released spellings of commands and options, which are hidden aliases, out of the manual and the messages."""
import pathlib
import re
from collections.abc import Iterator

from private_words import MESSAGES

TABLE = "cmd/daymark/commands.def"
TEXT = (pathlib.Path(__file__).parents[2] / TABLE).read_text()
ROWS = re.findall(r'^DAYMARK_(?:GROUP\(|\w*COMMAND\(\w+, )"(.*?)", "(.*?)"', TEXT, re.M)
PRESENT = {released: words for words, released in ROWS if released} | {words: words for words, _ in ROWS}
OPTIONS = re.findall(r'^DAYMARK_RELEASED_OPTION\("(.*?)", "(.*?)", "(.*?)"\)', TEXT, re.M)
# Names of formats and of signatures, such as "daymark pod name v1", and markers in stored pages only look like commands.
# The machine "older" in the upgrade guide runs an earlier release.
COMMAND = re.compile(r"(?<![\w.-])(?<!begin: )(?<!end: )(?<!content=\")(?<!older\$ )daymark (?:--json |--\S+ \S+ )*("
                     + "|".join(sorted(PRESENT, key=len, reverse=True)) + r")(?![\w./:=-])(?!(?: [a-z-]+){0,3} v\d)"
                     r"((?:\\\n|(?! -- |daymark |\\n)[^`\n|;&])*)")


def check_spellings(name: str, text: str) -> Iterator[tuple[int, str]]:
    if name in (TABLE, "CHANGELOG.md") or not (name.endswith(".md") or MESSAGES.match(name)) or "daymark " not in text:
        return
    for found in COMMAND.finditer(text):
        line, words = text.count("\n", 0, found.start()) + 1, PRESENT[found[1]]
        if words != found[1]:
            yield line, f'released spelling "{found[1]}": write "{words}"'
        used = re.findall(r"(?<![\w-])--([\w-]+)", found[2])
        for released, option, commands in OPTIONS:
            if released in used and (words in commands.split(", ") or released in ("chip", "chips")):
                yield line, f"--{released} is a released spelling here: see {TABLE} for --{option}"
                break
