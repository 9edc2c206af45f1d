"""docs/design/scale.md shows what bench/scale prints, and its formulas agree with simulations."""
import collections
import pathlib
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "bench/scale"))

import calm
import scale
import storm
from inputs import CENTRAL, GIVEN, SPLIT, Layout


def asked_in_a_day(layout: Layout) -> collections.Counter[str]:
    """One agent, cycle by cycle, from the moment at which it took a licence."""
    asked: collections.Counter[str] = collections.Counter()
    last = {"licence": 0.0, "helpers": 0.0, "ranging": 0.0}
    for cycle in range(1, int(calm.DAY_S / layout.poll_s) + 1):
        now = cycle * layout.poll_s
        due = [one for one in ("helpers", "ranging") if now - last[one] >= GIVEN[f"{one}_s"]]
        last |= dict.fromkeys(due, now)
        asked.update(["feed", "attestation", *due])
        if now % GIVEN["batch_s"] == 0:
            asked.update(["leaf"])
            last["licence"] = now
        elif now - last["licence"] >= GIVEN["renewal_s"]:
            asked.update(["leaf", "renewal"])
    return asked


class Scale(unittest.TestCase):
    def agree(self, closed: storm.Outcome, drawn: storm.Outcome) -> None:
        for name, one, other in zip(closed._fields, closed, drawn):
            self.assertAlmostEqual(one, other, delta=0.04, msg=name)

    def test_page_has_the_printed_tables_and_no_other(self) -> None:
        page = (ROOT / "docs/design/scale.md").read_text(encoding="utf-8")
        self.assertEqual("\n".join(scale.TABLE.findall(page)), "\n".join(scale.tables()))

    def test_update_mends_a_figure_and_leaves_the_text(self) -> None:
        page = f"Before.\n\n{scale.load()}\nAfter.\n"
        stale = page.replace("| Replicas | ", "| Replicas | 9")
        self.assertNotEqual(stale, page)
        self.assertEqual(scale.updated(stale), page)

    def test_rates_are_those_of_an_agent(self) -> None:
        for layout in (CENTRAL, SPLIT):
            rates = {route: round(calm.rate(layout, route) * calm.DAY_S) for route in calm.ROUTES}
            self.assertEqual(rates, asked_in_a_day(layout))

    def test_storms_of_the_page_agree(self) -> None:
        for name, (case, drawn) in scale.storms().items():
            with self.subTest(name):
                self.agree(storm.closed_form(case), drawn)

    def test_other_loads_and_seeds_agree(self) -> None:
        for seed, load in enumerate((0.25, 2, 4, 8)):
            case = storm.Storm(SPLIT, load / calm.lock_share(SPLIT), 1, SPLIT.poll_s)
            with self.subTest(load):
                self.agree(storm.closed_form(case), storm.simulate(case, 4000, seed))

    def test_layout_that_is_said_to_carry_does(self) -> None:
        self.assertGreater(min(calm.limits(SPLIT).values()), SPLIT.chips)
        self.assertLess(min(calm.limits(CENTRAL).values()), CENTRAL.chips)
        # A chip takes its licence up to a poll late, and must have asked before the next draft.
        asked_s = calm.issue_s(SPLIT) + SPLIT.poll_s + GIVEN["renewal_s"]
        self.assertLess(asked_s, GIVEN["batch_s"])


if __name__ == "__main__":
    unittest.main()
