"""Run with `python3 -B .ci/speed/test_table.py`."""

import unittest

from builds import Figure
from table import judge


def figures(row, old, new):
    return [Figure(row, side, value) for side, values in (("old", old), ("new", new)) for value in values]


class TableTest(unittest.TestCase):
    def test_judges_the_median_of_the_ratios_of_the_rounds(self):
        verdict, cells = judge("sole", figures("sole", [100, 900, 1000], [200, 1800, 100]))
        self.assertEqual(("met", "2"), (verdict, cells[4]))

    def test_throughput_has_a_lower_bound_and_a_cost_an_upper_one(self):
        self.assertEqual("missed", judge("fifty", figures("fifty", [100], [80]))[0])
        self.assertEqual("met", judge("latency", figures("latency", [100], [80]))[0])
        self.assertEqual("missed", judge("latency", figures("latency", [80], [100]))[0])

    def test_a_network_that_commits_nothing_is_not_fast(self):
        self.assertEqual("not measured", judge("latency", figures("latency", [9], [0]))[0])


if __name__ == "__main__":
    unittest.main()
