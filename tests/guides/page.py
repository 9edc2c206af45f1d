"""Reads the shell blocks of a page of the manual, and compares output with what the page shows.

CONTRIBUTING.md describes the blocks and the wildcards.
"""
import dataclasses
import pathlib
import re
from collections.abc import Iterator

# A block with one of these marks is not run.
SKIP_MARKS = {"needs-hardware", "changes-system"}
MARKS = SKIP_MARKS | {"retry"}
FENCE = re.compile(r"^( *)```(\S*)([^\n]*)\n(.*?)^\1```$", re.M | re.S)
NAME = r"[a-z][a-z0-9-]*"
PROMPT = re.compile(rf"({NAME})?\$ (.*)")
HIDDEN_STEP = re.compile(r"^ *<!-- (retry )?(.*\$ .*) -->$", re.M)
MACHINE_ROW = re.compile(rf"^\| `({NAME})` \| ((?:192\.0\.2|10\.0\.0)\.\d+) \|", re.M)
OPERATION_ROW = re.compile(r"^\| \[[^]]+\]\((operations/[^)]+)\) \|", re.M)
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
    machine: str = ""
    hidden: bool = False
    page: pathlib.Path | None = None


@dataclasses.dataclass
class Guide:
    machines: dict[str, str]  # the address of each
    steps: list[Step]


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
        elif prompt := PROMPT.fullmatch(line):
            steps.append(Step(number, prompt[2], None, marks, prompt[1] or ""))
        elif not steps:
            raise PageError(f"{number}: a console block must begin with a command")
        elif line:
            steps[-1].shown = [*(steps[-1].shown or []), line]
    return steps


def block_steps(page: str) -> Iterator[Step]:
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


def hidden_steps(page: str) -> Iterator[Step]:
    for comment in HIDDEN_STEP.finditer(page):
        line = page.count("\n", 0, comment.start()) + 1
        for step in console_steps([comment[2]], line, {"retry"} if comment[1] else set()):
            yield dataclasses.replace(step, hidden=True)


def steps_of(page: pathlib.Path, machines: dict[str, str]) -> list[Step]:
    text = page.read_text()
    try:
        steps = sorted([*block_steps(text), *hidden_steps(text)], key=lambda step: step.line)
    except PageError as error:
        raise PageError(f"{page}:{error}") from None
    for step in steps:
        step.page = page
        if step.machine not in (machines or {""}) and not step.marks & SKIP_MARKS:
            raise PageError(f"{page}:{step.line}: the prompt must name a machine from the page's table of machines")
    return steps


def read_guide(page: pathlib.Path) -> Guide:
    """Reads the page, followed by the operations in its table."""
    operations = [page.parent / link for link in OPERATION_ROW.findall(page.read_text())]
    if operations and (unlisted := set(page.parent.glob("operations/*.md")) - set(operations)):
        raise PageError(f"{page}: add {min(unlisted).name} to the table of operations")
    pages = [page, *operations]
    machines = dict(row for each in pages for row in MACHINE_ROW.findall(each.read_text()))
    return Guide(machines, [step for each in pages for step in steps_of(each, machines)])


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
