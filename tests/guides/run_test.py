"""The guide runner fails on a page that is wrong, and only then."""
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

from page import matches


def run(text):
    with tempfile.NamedTemporaryFile("w", suffix=".md") as page:
        page.write(text)
        page.flush()
        environment = {name: value for name, value in os.environ.items() if name != "DAYMARK_RESULTS"}
        done = subprocess.run([sys.executable, "-B", pathlib.Path(__file__).with_name("run.py"), page.name],
                              capture_output=True, text=True, env=environment)
        return done.returncode, done.stdout + done.stderr


class Wildcards(unittest.TestCase):
    def test_identifiers_times_and_spaces_may_differ(self):
        self.assertTrue(matches(["gpu0  5c1f0a2b  2026-12-26T10:00:00Z"], "gpu0 12345678 2031-01-02T03:04:05Z\n\n"))

    def test_words_and_numbers_may_not(self):
        self.assertFalse(matches(["8 GPUs"], "7 GPUs\n"))
        self.assertFalse(matches(["100000000 operations"], "200000000 operations\n"))
        self.assertFalse(matches(["gpu0 5c1f0a2b"], "gpu0 unknown\n"))
        self.assertFalse(matches(["a"], "a\nb\n"))

    def test_ellipsis(self):
        self.assertTrue(matches(["a", "…", "ends in …"], "a\nb\nc\nends in 5 h\n"))
        self.assertFalse(matches(["a …"], "a b\nc\n"))


class Pages(unittest.TestCase):
    def test_steps_share_one_shell(self):
        status, out = run("```sh\nx=1\n```\n1. Then:\n\n   ```console\n   $ cat <<EOF\n   x=$x\n   EOF\n   x=1\n   ```\n")
        self.assertEqual(status, 0, out)
        self.assertIn("2 passed", out)

    def test_other_output_fails(self):
        status, out = run("```console\n$ echo a\nb\n```\n")
        self.assertEqual(status, 1)
        self.assertIn(".md:2: echo a", out)

    def test_a_command_fails_in_the_middle_of_a_block(self):
        self.assertEqual(run("```sh\nfalse\ntrue\n```\n")[0], 1)

    def test_a_failure_must_be_shown(self):
        self.assertEqual(run("```console\n$ false\n```\n")[0], 1)
        self.assertEqual(run("```console\n$ false\n$ echo $?\n1\n```\n")[0], 0)
        self.assertEqual(run("```console\n$ true\n$ echo $?\n1\n```\n")[0], 1)

    def test_retry(self):
        self.assertEqual(run("```console retry\n$ echo $((n += 1))\n2\n```\n")[0], 0)

    def test_marked_blocks_are_not_run_but_something_must_be(self):
        self.assertEqual(run("```sh needs-hardware\nfalse\n```\n```sh\ntrue\n```\n")[0], 0)
        self.assertEqual(run("```sh needs-hardware\nfalse\n```\n")[0], 1)

    def test_a_block_cannot_escape_by_a_typing_mistake(self):
        self.assertIn("unknown mark", run("```sh need-hardware\ntrue\n```\n")[1])
        self.assertIn("name the block's language", run("```bash\ntrue\n```\n")[1])


if __name__ == "__main__":
    unittest.main()
