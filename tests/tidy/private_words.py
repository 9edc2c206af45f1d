"""Keeps words that a user would not search for out of the manual, the help and the messages."""
import re
from collections.abc import Iterator

PLAIN = {
    r"storeys?": "layer",
    r"rehears\w+": "simulation",
    r"stand-ins?": "mock",
    r"figures": "metrics or results",
    r"folders?": "directory",
    r"control groups?": "cgroup",
    r"(?<!back )(?<!back-)doors?": "endpoint",
    r"desks?": "service",
    r"keepers?": "manager",
    r"(?<!data )halls?": "site",
    r"\w+'s (?:own )?word": "self-reported",
    r"stands? (?:in|on|at|beside|before|behind|there)": "is listed in",
    r"(?:holds?|held) (?:\w+ ){0,3}against": "compares with",
    r"(?:go|goes|went) on": "continues",
    r"anew": "again",
    r"(?:gets?|got|gone|go|ways?) round": "bypass",
    r"turn about": "interleaved",
    r"processor (?:time|minutes|seconds)": "CPU time",
    r"strangers?": "third party",
    r"foreign": "third-party",
}
# A word that is part of a name, such as --hall, {folder} or figures.json, is not prose.
ANY_WORD = re.compile(r"(?<![\w{$/.-])(?=\w)(?:" + "|".join(f"({word})" for word in PLAIN) + r")(?![\w/}-]|\.\w)", re.I)
MESSAGES = re.compile(r"(cmd|src|capi|plugins|console/src)/(?!.*(_test|_testing|\.test)\.).*\.(cc|h|def|ts|tsx)$")
# These names of attacks are values in released JSON output, so they cannot be reworded.
RELEASED = re.compile(r"goes to another control group|starts (the|its) chip anew|a helper in the hall|one chip in two halls")
CODE_TOKEN = re.compile(r"""//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|(?<!\w)'(?:\\.|[^'\\\n])*'""", re.S)


def blanked(pattern: str, text: str) -> str:
    return re.sub(pattern, lambda found: re.sub(r"[^\n]", " ", found[0]), text, flags=re.S)


def prose(name: str, text: str) -> Iterator[tuple[int, str]]:
    """The parts of a file that users read, each with its offset. A string without a space is a name."""
    if name.endswith(".md"):
        yield 0, blanked(r"```.*?```|`[^`]*`|\]\([^)]*\)", text)
    elif MESSAGES.match(name):
        for token in CODE_TOKEN.finditer(text):
            if token[0][0] in "\"'" and " " in token[0] and not RELEASED.search(token[0]):
                yield token.start(), blanked(r"`[^`]*`", token[0])


def check_private_words(name: str, text: str) -> Iterator[tuple[int, str]]:
    for offset, part in prose(name, text):
        for found in ANY_WORD.finditer(part):
            plain = list(PLAIN.values())[(found.lastindex or 1) - 1]
            yield text.count("\n", 0, offset + found.start()) + 1, f'private word "{found[0]}": write "{plain}"'
