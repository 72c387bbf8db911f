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
cd "$(dirname "$0")" && read -r speed rest <speeds && echo "$rest" >speeds && [ "$speed" != 0 ] || exit 1
echo "a warning of the JVM"
echo "$*" >arguments
cost=$((speed > 1 ? 36000 / speed : 0))
cat <<END
{"tx_per_second": $speed, "cpu_us_per_tx": $cost, "cores_per_validator": 0.3, "second_round_blocks": $((speed % 10)),
 "traffic": {"proposal_bytes_per_tx": $cost, "received_kbit": 2400}, "disk_mb_per_day": 200,
 "anonymous_mb_each_30_s": [200], "others_busy": 0.$((speed % 10))}
END
"""


class PerformanceTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        for side in performance.SIDES:
            (self.folder / side).mkdir()
            (self.folder / side / "adn").write_text(STUB)
            (self.folder / side / "adn").chmod(0o755)
        shutil.copy(performance.DOCS / "performance.md", self.folder)
        stand_ins = {"prepare": lambda checkout: None, "git": lambda *_: "abc", "baseline": lambda *_: self.folder / "old"}
        patch = mock.patch.multiple(performance, ROOT=self.folder / "new", DOCS=self.folder, say=lambda line: None, **stand_ins)
        patch.start()
        self.addCleanup(patch.stop)

    def run_script(self, command, old="", new=""):
        (self.folder / "old" / "speeds").write_text(old + "\n")
        (self.folder / "new" / "speeds").write_text(new + "\n")
        with contextlib.redirect_stdout(io.StringIO()) as out:
            return performance.main([*command.split(), "--results", str(self.folder)]), out.getvalue()

    def test_judges_the_ratio_of_the_medians(self):
        code, out = self.run_script("compare --only batch", "100 900 200", "350 10 9000")
        self.assertIn("| 200 | 350 | 1.750 | ≥ 1.2 | met | 100 / 900 / 200 |", out)
        self.assertEqual(0, code)

    def test_fails_if_a_must_is_missed_or_not_measured(self):
        self.assertEqual(1, self.run_script("compare --only batch --rounds 1", "200", "230")[0])
        self.assertEqual(1, self.run_script("compare --only guard --rounds 1", "200", "180")[0])
        self.assertEqual(0, self.run_script("compare --only guard --rounds 1", "200", "200")[0])
        self.assertEqual(1, self.run_script("table")[0])

    def test_a_second_round_misses_the_target(self):
        self.assertEqual(0, self.run_script("compare --only uplink --rounds 1", "17", "400")[0])
        self.assertEqual(1, self.run_script("compare --only uplink --rounds 1", "17", "401")[0])

    def test_a_run_without_transfers_is_not_cheap(self):
        self.assertEqual(1, self.run_script("compare --only guard --rounds 1", "200", "1")[0])

    def test_only_the_new_side_submits_batches(self):
        self.run_script("compare --only sole --rounds 1", "100", "300")
        self.assertIn("--via rest", (self.folder / "old" / "arguments").read_text())
        self.assertIn("--via batch", (self.folder / "new" / "arguments").read_text())

    def test_resumes_with_only_the_failed_run_even_after_a_torn_write(self):
        self.assertEqual(1, self.run_script("compare --only batch", "100 100 100", "200 0 400")[0])
        with (self.folder / "compare.jsonl").open("a") as results:
            results.write('\n{"round": 2, "ru')
        code, out = self.run_script("compare --only batch --resume", "", "300")
        self.assertIn("| 100 | 300 | 3.000 | ≥ 1.2 | met |", out)
        self.assertEqual(0, code)

    def test_flags_a_disturbed_run(self):
        self.assertEqual(1, self.run_script("compare --only batch --rounds 1", "101", "202")[1].count("disturbed"))

    def test_writes_the_same_page_from_the_saved_figures_alone(self):
        self.run_script("compare --rounds 1", "100 " * 9, "300 " * 9)
        self.run_script("measure", new="6000 9000 1500 2800")
        self.run_script("write")
        page = (self.folder / "performance.md").read_text()
        for results in self.folder.glob("*.jsonl"):
            results.unlink()
        self.run_script("write")
        self.assertEqual(page, (self.folder / "performance.md").read_text())
        self.assertIn("| link in each direction, Mbit/s | 25 | 250 | 500 |", page)


if __name__ == "__main__":
    unittest.main()
