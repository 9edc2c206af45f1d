"""Reads the shell blocks of a page of the manual, and compares output with what the page shows.

CONTRIBUTING.md describes the blocks and the wildcards.
"""
import dataclasses
import re
from collections.abc import Iterator

# A block with one of these marks is not run.
SKIP_MARKS = {"needs-hardware", "changes-system"}
MARKS = SKIP_MARKS | {"retry"}
FENCE = re.compile(r"^( *)```(\S*)([^\n]*)\n(.*?)^\1```$", re.M | re.S)
ANY = "…"
TIME = r"\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?Z?)?"
IDENTIFIER = r"[0-9a-f]{8,}"
# A decimal number is no identifier, so an example of an identifier must contain a letter.
VARIABLE = re.compile(rf"({TIME}|\b(?=\d*[a-f]){IDENTIFIER}\b|{ANY}|\s+)")


class PageError(Exception):
    """The page has a block that cannot be run as written."""


@dataclasses.dataclass
class Step:
    line: int
    command: str
    shown: list[str] | None  # None if the output is not compared
    marks: set[str]


def is_unfinished(command: str) -> bool:
    """Whether the command continues on the next line."""
    here_document = re.search(r"<<-?\s*'?(\w+)'?", command)
    if here_document and here_document[1] not in command.splitlines()[1:]:
        return True
    return command.endswith(("\\", "|", "&&"))


def console_steps(lines: list[str], first: int, marks: set[str]) -> list[Step]:
    steps: list[Step] = []
    for number, line in enumerate(lines, first):
        if steps and is_unfinished(steps[-1].command):
            steps[-1].command += "\n" + line
        elif line.startswith("$ "):
            steps.append(Step(number, line[2:], None, marks))
        elif not steps:
            raise PageError(f"{number}: a console block must begin with a command")
        else:
            steps[-1].shown = [*(steps[-1].shown or []), line]
    return steps


def steps_of(page: str) -> Iterator[Step]:
    for block in FENCE.finditer(page):
        indent, language, marks = block[1], block[2], set(block[3].split())
        first = page.count("\n", 0, block.start()) + 2
        lines = [line.removeprefix(indent) for line in block[4].splitlines()]
        if language in ("", "bash", "shell", "zsh"):
            raise PageError(f"{first - 1}: name the block's language: sh, console, text, json or another")
        if marks - MARKS:
            raise PageError(f"{first - 1}: unknown mark {min(marks - MARKS)}")
        if language == "sh":
            yield Step(first, "\n".join(lines), None, marks)
        elif language == "console":
            yield from console_steps(lines, first, marks)


def part_pattern(part: str) -> str:
    if part == ANY:
        return r"[^\n]*"
    if part.isspace():
        return " +"
    if not VARIABLE.fullmatch(part):
        return re.escape(part)
    return TIME if re.fullmatch(TIME, part) else IDENTIFIER


def line_pattern(line: str) -> str:
    if line.strip() == ANY:
        return r"(?:[^\n]*\n)*?"
    return "".join(part_pattern(part) for part in VARIABLE.split(line.strip())) + r"\n"


def matches(shown: list[str], output: str) -> bool:
    """Empty lines and the number of spaces do not count."""
    printed = "".join(" ".join(line.split()) + "\n" for line in output.splitlines() if line.strip())
    return re.fullmatch("".join(line_pattern(line) for line in shown if line.strip()), printed) is not None
