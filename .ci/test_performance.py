"""Tests performance.py against two stand-ins for adn. Run it with `python3 -B .ci/test_performance.py`."""

import contextlib
import io
import shutil
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import performance

# Reports the first number in the file "speeds" and removes it. A speed of 0 makes the run fail.
STUB = """#!/bin/sh
[ "$1" = bench ] || exit 0
cd "$(dirname "$0")" && read -r speed rest <speeds && echo "$rest" >speeds && [ "$speed" != 0 ] || exit 1
echo "a warning of the JVM"
echo "$*" >arguments
cost=$((speed > 1 ? 36000 / speed : 0))
figures=$(cat <<END
 "tx_per_second": $speed, "p50_ms": $cost, "cpu_us_per_tx": $cost, "cores_per_validator": 0.3, "resident_mb": [300, 320],
 "written_bytes_per_tx": $cost, "balances_per_second": $speed, "collecting": $((speed != 500)),
 "traffic": {"received_kbit": 2400}, "disk_mb_per_day": 200,
 "anonymous_mb_each_30_s": [200], "others_busy": 0.$((speed % 10))
END
)
if [ -f ../turns ]; then
  for load in 1 2; do echo "Warming up" >&2 && sleep 0.3 && echo "${PWD##*/}$load" >>../turns; done
fi
echo "{$figures," '"then": {'
for load in $(seq 40); do printf '"%s": {%s},' "$load" "$figures"; done
echo '"end": {}}}'
"""


class PerformanceTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        for side in performance.SIDES:
            (self.folder / side).mkdir()
            (self.folder / side / "adn").write_text(STUB)
            (self.folder / side / "adn").chmod(0o755)
        for name in ("performance.md", "performance.json"):
            shutil.copy(performance.DOCS / name, self.folder)
        stand_ins = {"train": lambda checkout: None, "git": lambda *_: "abc", "baseline": lambda *_: self.folder / "old"}
        stand_ins["prepare_builds"] = lambda *_: None
        patch = mock.patch.multiple(performance, ROOT=self.folder / "new", DOCS=self.folder, say=lambda line: None, **stand_ins)
        patch.start()
        self.addCleanup(patch.stop)

    def run_script(self, command, old="", new=""):
        (self.folder / "old" / "speeds").write_text(old + "\n")
        (self.folder / "new" / "speeds").write_text(new + "\n")
        with contextlib.redirect_stdout(io.StringIO()) as out:
            return performance.main([*command.split(), "--results", str(self.folder)]), out.getvalue()

    def test_judges_the_median_of_the_rounds_ratios(self):
        code, out = self.run_script("compare --only million", "100 900", "200 90")
        self.assertIn("| 100 | 200 | 2 | ≥ 0.9 | met | 100 / 100 / 100 / 900 / 900 |", out)
        self.assertEqual(0, code)

    def test_the_networks_take_turns_and_each_goes_first_once(self):
        (self.folder / "turns").touch()
        self.run_script("compare --only million", "100 100", "300 300")
        self.assertEqual("old1 new1 old2 new2 new1 old1 new2 old2".split(), (self.folder / "turns").read_text().split())

    def test_fails_if_a_must_is_missed_or_not_measured(self):
        self.assertEqual(3, self.run_script("compare --only aged --starts 1", "100", "80")[0])
        self.assertEqual(0, self.run_script("compare --only aged --starts 1", "100", "300")[0])
        self.assertEqual(1, self.run_script("table")[0])

    def test_fails_if_the_collector_did_not_run(self):
        self.assertEqual(1, self.run_script("compare --only million --starts 1", "100", "500")[0])

    def test_adds_a_second_start_later(self):
        self.run_script("compare --only aged --starts 1", "100", "300")
        out = self.run_script("compare --only aged --resume", "200", "600")[1]
        self.assertIn("90 s of load: tx/s | 150 | 450 | 3 | ≥ 0.9 | met | 100 / 200 | 300 / 600 |", out)

    def test_throughput_has_a_lower_bound(self):
        self.assertIn("| 100 | 90 | 0.9 | ≥ 0.9 | met |", self.run_script("compare --only million --starts 1", "100", "90")[1])
        self.assertIn("| 100 | 80 | 0.8 | ≥ 0.9 | **missed** |", self.run_script("compare --only million --starts 1", "100", "80")[1])

    def test_a_run_without_transfers_is_not_cheap(self):
        self.assertIn("| ≤ 1.1 | not measured |", self.run_script("compare --only aged --starts 1", "200", "1")[1])

    def test_each_side_keeps_its_own_network(self):
        self.run_script("compare --only million --starts 1", "100", "300")
        self.assertIn(f"{self.folder}/old ", (self.folder / "old" / "arguments").read_text())
        self.assertIn(f"{self.folder}/new ", (self.folder / "new" / "arguments").read_text())

    def test_resumes_with_only_the_failed_run_even_after_a_torn_write(self):
        self.assertEqual(1, self.run_script("compare --only million aged --starts 1", "100 100", "200 0")[0])
        with (self.folder / "compare.jsonl").open("a") as results:
            results.write('\n{"run": "gu')
        code, out = self.run_script("compare --only million aged --starts 1 --resume", "100", "300")
        self.assertIn("| 360 | 120 | 0.333 | ≤ 1.1 | met |", out)
        self.assertEqual(0, code)

    def test_flags_a_disturbed_run(self):
        self.assertEqual(1, self.run_script("compare --only aged --starts 1", "101", "202")[1].count("disturbed"))

    def test_writes_the_same_page_from_the_saved_figures_alone(self):
        self.run_script("compare --starts 1", "100 " * 10, "300 " * 10)
        self.run_script("measure", new="6000 " * 12)
        self.run_script("write")
        page = (self.folder / "performance.md").read_text()
        for results in self.folder.glob("*.jsonl"):
            results.unlink()
        self.run_script("write")
        self.assertEqual(page, (self.folder / "performance.md").read_text())
        self.assertIn("| link in each direction, Mbit/s | 25 | 250 | 500 |", page)


if __name__ == "__main__":
    unittest.main()
