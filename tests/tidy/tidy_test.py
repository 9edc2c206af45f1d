"""That tidy.py catches what it promises: each planted breach must be named, the clean file must not."""
import pathlib
import subprocess
import sys
import tempfile

CLEAN = '''#include "daymark/base/bytes.h"
namespace daymark {
int f(int a) {
  if (a > 0) {
    return 1;
  }
  return 0;
}
}
'''
DEEP = "int f(int a) {\n" + "if (a) {\n" * 4 + "}\n" * 4 + "}\n"
PLANTED = {
    "upward": ("src/host/daymark/base/x.cc", '#include "daymark/order/order.h"\n', "comes later"),
    "upward in a module": ("src/site/daymark/gate/x.cc", '#include "daymark/gate/permits/settings.h"\n', "comes later"),
    "forwarding header": ("src/site/daymark/gate/x.cc", '#include "daymark/permits/keeper.h"\n', "belongs to no library"),
    "folder": ("src/verify/daymark/evidence/pki/x.cc", '#include "daymark/evidence/tpm/tpm_key.h"\n', "comes after it"),
    "reserved": ("src/fleet/daymark/monitor/x.cc", '#include "daymark/lanes/verifier.h"\n', "is reserved for"),
    "long file": ("src/host/daymark/base/x.cc", "\n" * 601, "file of"),
    "long function": ("src/host/daymark/base/x.cc", "int f() {\n" + "a();\n" * 61 + "}\n", "function of"),
    "nesting": ("src/host/daymark/base/x.cc", DEEP, "nested deeper"),
    "parameters": ("src/host/daymark/base/x.cc", "int f(int a, int b, int c, int d, int e, int g) {\n}\n", "6 parameters"),
    "columns": ("src/host/daymark/base/x.cc", "int a = " + "1" * 100 + ";\n", "columns"),
    "named file": ("docs/x.md", "See y.md.\n", "names y.md, which is no file"),
    "broken link": ("docs/x.md", "See [y](../y).\n", "names ../y, which is no file"),
    "broken section link": ("docs/x.md", "# Set it up\nSee [this](#set-it-up) and [that](x.md#set-up).\n", "links to x.md#set-up, which"),
    "private word in a page": ("docs/x.md", "`--hall` and a back door\nare in a Folder.\n", 'x.md:2: private word "Folder": write "directory"'),
    "private word in help": ("cmd/daymark/x.cc", 'auto folder = f("folder");\nauto help = "Print the figures";\n', 'x.cc:2: private word "figures"'),
    "private word in an error": ("src/chip/daymark/base/errors/x.def", 'DAYMARK_ERROR(1, x, "Start it anew.")\n', 'private word "anew"'),
    "private word in the console": ("console/src/x.ts", "const x = ['A rehearsal'];\n", 'private word "rehearsal"'),
    "named in a comment": ("src/host/daymark/base/x.cc", "// As order/order.h has it.\n", "is no file"),
    "second JSON parser": ("cmd/daymark/x.cc", "auto x = nlohmann::json::parse(text);\n", "parse JSON with base/json.h"),
    "second JSON printer": ("src/host/daymark/base/x.cc", "auto x = value.dump(2);\n", "print JSON with print_json"),
    "private JSON accessor": ("cmd/daymark/x.cc", "std::string get(const json& object, const char* name);\n", "look up a JSON field"),
    "unused header": ("src/host/daymark/base/x.h", "int f();\n", "no other file includes"),
    "long guide": ("docs/guides/x.md", "word " * 1201, "guide of 1201 words"),
    "long manual": ("docs/spec/x.md", "word " * 65001, "65001 words outside the reference"),
    "released command": ("docs/x.md", "Run `daymark chip list`.\n", 'write "gpu list"'),
    "released option": ("cmd/daymark/x.cc", 'auto x = "Run daymark audit compare --page x";\n', "--page is a released spelling"),
    "marker": ("src/host/daymark/base/x.cc", "// TO" "DO later\n", "left-over"),
    "path": ("script/x", "cd /wor" "k/main\n", "machine path"),
}


def run(name, content):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder) / name
        path.parent.mkdir(parents=True)
        path.write_text(content)
        tidy = pathlib.Path(__file__).with_name("tidy.py")
        done = subprocess.run([sys.executable, tidy, folder], capture_output=True, text=True)
        return done.returncode, done.stdout


LISTS = "daymark_library(base SOURCES a.cc b.cc TESTS a_test.cc b_test.cc)\n"
CHIP = ("c.cc", "d.cc", "c_test.cc")  # found by glob
ONE = """namespace daymark {
namespace {
template <class T>
std::array<T, 3> twice(T x) {
  return {x, x, x};
}
constexpr std::size_t most = std::size_t{1} << 20U;
struct Case {
  int number() const { return 1; }
};
using Json = int;
}
int open();
}
"""
# What another source may declare beside ONE, and what it may not.
BESIDE = {
    "int inside() {\n  int most = 1;\n  return most;\n}\n": "",
    "using Json = int;\n": "",
    "using other::most;\n": "",
    "bool operator==(Other a, Other b) {\n  return true;\n}\n": "",
    "int most(int x) {\n  return x;\n}\n": "most",
    "constexpr std::array<int, 2> most{1, 2};\n": "most",
    "const auto most = [](int x) { return x; };\n": "most",
    "[[maybe_unused]] std::map<int, std::vector<int>> twice(int x);\n": "twice",
    "class Case {\n};\n": "Case",
    "enum class Case : int { one };\n": "Case",
}


def clash(paths, declaration, lists=LISTS):
    """What tidy.py says where the first path holds ONE and the second one declares something."""
    other = "namespace daymark {\nnamespace {\n" + declaration + "}\n}\n"
    with tempfile.TemporaryDirectory() as folder:
        host, chip = (pathlib.Path(folder) / f"src/{storey}/daymark/base" for storey in ("host", "chip"))
        host.mkdir(parents=True)
        chip.mkdir(parents=True)
        (host / "CMakeLists.txt").write_text(lists)
        for path, text in zip(paths, (ONE, other)):
            ((chip if path in CHIP else host) / path).write_text(text)
        tidy = pathlib.Path(__file__).with_name("tidy.py")
        return subprocess.run([sys.executable, tidy, folder], capture_output=True, text=True).stdout


def clashes():
    """(cases, failures) of names in anonymous namespaces."""
    most = "int most(int x) {\n  return x;\n}\n"
    alone = LISTS + "set_target_properties(daymark_base other PROPERTIES UNITY_BUILD OFF)\n"
    cases = [(("a.cc", "b.cc"), text, LISTS, name) for text, name in BESIDE.items()]
    cases += [(("a_test.cc", "b_test.cc"), most, LISTS, "most"), (("c.cc", "d.cc"), most, LISTS, "most"), (("c_test.cc", "a_test.cc"), most, LISTS, "most"),
              (("a.cc", "c.cc"), most, LISTS, ""), (("a.cc", "a_test.cc"), most, LISTS, ""),
              (("a.cc", "b.cc"), most, alone, ""), (("a.cc", "unlisted.cc"), most, LISTS, "")]
    failed = []
    for paths, declaration, lists, name in cases:
        out = clash(paths, declaration, lists)
        right = f": {name} stands in an anonymous namespace of src/" in out if name else "stands in" not in out
        if not right:
            failed.append(f"{paths} with {declaration}: {out}")
    return len(cases), failed


# Headers of one module, and what headers_alone.py must say of them.
FORGETFUL = {
    "a listed header": ({"a.h": "struct A {};\n"}, "daymark/base/b.h: not installed"),
    "what it uses": ({"a.h": "struct A {};\n", "b.h": '#include "daymark/base/a.h"\nstruct B { A a; };\n'}, ""),
    "a type of ours": ({"a.h": "struct A {};\n", "b.h": "struct B { A a; };\n"}, "'A' does not name a type"),
    "the one before it": ({"a.h": "struct A { B b; };\n", "b.h": "struct B {};\n"}, "'B' does not name a type"),
    "the standard library": ({"a.h": "#include <deque>\n", "b.h": "struct B { std::deque<int> b; };\n"}, "includes no <deque>"),
}


def forgetful():
    """(cases, failures) of headers that do not include what they use."""
    failed = []
    for what, (headers, expected) in FORGETFUL.items():
        with tempfile.TemporaryDirectory() as folder:
            base = pathlib.Path(folder) / "include/daymark/base"
            base.mkdir(parents=True)
            (pathlib.Path(folder) / "cmake").mkdir()
            (pathlib.Path(folder) / "cmake/public_headers.txt").write_text("daymark/base/a.h\ndaymark/base/b.h\n")
            for name, text in headers.items():
                (base / name).write_text("#pragma once\n" + text)
            script = pathlib.Path(__file__).with_name("headers_alone.py")
            done = subprocess.run([sys.executable, script, folder, folder, "g++"], capture_output=True, text=True)
            if (done.returncode != 0) != bool(expected) or expected not in done.stdout:
                failed.append(f"{what}: {done.stdout}")
    return len(FORGETFUL), failed


def main():
    cases, failed = clashes()
    more, forgotten = forgetful()
    cases += more
    failed += forgotten
    code, out = run("src/host/daymark/order/x.cc", CLEAN)
    if code != 0:
        failed.append(f"clean file refused: {out}")
    code, out = run("src/fleet/daymark/authority/x.cc", '#include "daymark/lanes/verifier.h"\n')
    if code != 0:
        failed.append(f"authority may not use lanes: {out}")
    code, out = run("cmd/daymark/x.cc", '// The folder.\nauto x = f("--site,--hall", "folder", "No back door in {folder} or a data hall");\n')
    if code != 0:
        failed.append(f"names taken for private words: {out}")
    for what, (name, content, expected) in PLANTED.items():
        code, out = run(name, content)
        if code == 0 or expected not in out:
            failed.append(f"{what} not caught: {out}")
    cycle = 'include cycle'
    with tempfile.TemporaryDirectory() as folder:
        base = pathlib.Path(folder) / "src/host/daymark/base"
        base.mkdir(parents=True)
        (base / "a.h").write_text('#include "daymark/base/b.h"\n')
        (base / "b.h").write_text('#include "daymark/base/a.h"\n')
        tidy = pathlib.Path(__file__).with_name("tidy.py")
        for number in range(59):
            (base / f"x{number}.cc").write_text("")
        out = subprocess.run([sys.executable, tidy, folder], capture_output=True, text=True).stdout
        failed += [f"not caught: {rule}" for rule in (cycle, "61 source files", "only src/host/daymark/base/b.h includes") if rule not in out]
    for line in failed:
        print(line)
    print(f"{len(PLANTED) + cases + 6 - len(failed)} passed, {len(failed)} failed")
    sys.exit(bool(failed))


main()
