"""Every installed header compiles by itself: headers_alone.py ROOT PREFIX CXX.

The headers are those of ROOT/cmake/public_headers.txt and what they include. The compiler sees only the installation in PREFIX.

Compiling each header alone reads the same ones hundreds of times. Here a few units hold all headers, each unit in another order that
keeps what a header includes before it, until each header has stood before every other one that it does not include: what it forgot
to name is then missing in one of them. Libraries are compiled once, before them; who uses their names is looked up in a table.
"""
import os
import pathlib
import re
import subprocess
import sys
import tempfile

INCLUDE = re.compile(r'^#\s*include\s+["<]([^">]+)[">]', re.M)
USED = re.compile(r"\b(?:std::|(?=nlohmann::))(\w+)")
COMMENT = re.compile(r"(?<!\S)//.*")
# Who uses a name includes one of these.
STANDARD = {
    "array": "array", "atomic": "atomic", "bitset": "bitset", "chrono": "chrono thread mutex", "condition_variable": "condition_variable",
    "deque": "deque", "expected": "expected", "filesystem": "filesystem", "function": "functional", "initializer_list": "initializer_list",
    "istream": "istream iostream spanstream", "jthread": "thread", "list": "list", "map": "map", "mutex": "mutex", "multimap": "map",
    "nlohmann": "nlohmann/json_fwd.hpp nlohmann/json.hpp",
    "optional": "optional", "queue": "queue", "set": "set", "shared_ptr": "memory", "span": "span", "stop_token": "stop_token thread",
    "string": "string", "string_view": "string_view string", "thread": "thread", "unique_ptr": "memory", "unordered_map": "unordered_map",
    "unordered_set": "unordered_set", "variant": "variant", "vector": "vector", "weak_ptr": "memory",
}


class Headers:
    """The public headers, by number; sets of them are bits of an integer."""

    def __init__(self, include):
        self.texts = {str(path.relative_to(include)): path.read_text() for path in sorted(include.rglob("*.h"))}
        self.names = list(self.texts)
        self.number = {name: number for number, name in enumerate(self.names)}
        self.includes = [INCLUDE.findall(text) for text in self.texts.values()]
        self.reach, self.library = {}, {}
        for number in range(len(self.names)):
            self.follow(number)

    def follow(self, number):
        """What a header includes, itself or through others, as bits and as names of the standard library."""
        if number not in self.reach:
            self.reach[number], self.library[number] = 1 << number, set()
            for name in self.includes[number]:
                if name in self.number:
                    bits, library = self.follow(self.number[name])
                    self.reach[number] |= bits
                    self.library[number] |= library
                else:
                    self.library[number].add(name)
        return self.reach[number], self.library[number]

    def orders(self):
        """Orders of headers, until each has stood without each one that it does not include before it."""
        every = (1 << len(self.names)) - 1
        left = [every & ~self.reach[number] for number in range(len(self.names))]
        while any(left):
            order, placed = [], 0
            while placed != every:
                gain, root = max((self.gain(n, placed, left), n) for n in range(len(self.names)) if not placed >> n & 1)
                if gain == 0:
                    break
                for number in self.chain(root, placed):
                    placed |= 1 << number
                    left[number] &= placed
                    order.append(self.names[number])
            yield order

    def gain(self, number, placed, left):
        fresh = (self.reach[number] & ~placed).bit_count()
        return (left[number] & ~placed).bit_count() / fresh

    def chain(self, root, placed):
        """A header after those that it includes and that do not stand yet."""
        numbers = [n for n in range(len(self.names)) if self.reach[root] & ~placed & 1 << n]
        return sorted(numbers, key=lambda n: self.reach[n].bit_count())

    def forgotten(self):
        for number, (name, text) in enumerate(self.texts.items()):
            for used in sorted(set(USED.findall(COMMENT.sub("", text))) & STANDARD.keys()):
                if not self.library[number].intersection(STANDARD[used].split()):
                    yield f"{name}: uses {used} and includes no <{STANDARD[used].split()[0]}>"

    def libraries(self):
        return sorted(name for name in set().union(*self.library.values()) if not name.startswith("daymark/"))


def precompiled(libraries, folder, cxx):
    """A header of all that stands in angle brackets, which the compiler then reads ready made."""
    header = pathlib.Path(folder) / "libraries.h"
    header.write_text("".join(f"#include <{name}>\n" for name in libraries))
    subprocess.run([cxx, "-std=c++23", "-x", "c++-header", header, "-o", f"{header}.gch"], check=True)
    return header


def compiled(order, include, cxx, header):
    unit = "".join(f'#include "{name}"\n' for name in order)
    command = [cxx, "-std=c++23", "-include", header, "-fsyntax-only", f"-I{include}", "-x", "c++", "-"]
    done = subprocess.run(command, input=unit, capture_output=True, text=True, env={**os.environ, "LC_ALL": "C"})
    return [] if done.returncode == 0 else [line for line in done.stderr.splitlines() if "error" in line][:10]


def main():
    root, include, cxx = pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]) / "include", sys.argv[3]
    headers = Headers(include)
    listed = [line for line in (root / "cmake/public_headers.txt").read_text().splitlines() if not line.startswith("#")]
    breaches = [f"{name}: not installed" for name in listed if not (include / name).is_file()] + list(headers.forgotten())
    with tempfile.TemporaryDirectory() as folder:
        header = precompiled(headers.libraries(), folder, cxx)
        for order in headers.orders():
            breaches += compiled(order, include, cxx, header)
    print("\n".join(sorted(set(breaches))))
    print(f"{len(headers.names)} headers, {len(breaches)} of them forget to include what they use" if breaches else f"{len(headers.names)} passed, 0 failed")
    return 1 if breaches else 0


if __name__ == "__main__":
    sys.exit(main())
