"""Shows that the checks of the documentation site find faults, and tries the search of target/site in Chromium.

Run .ci/site first. This needs Debian's Python, which has MkDocs.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import unquote

from markdown import markdown
from mkdocs.structure.files import File, Files
from mkdocs.utils import get_theme_dir

PACKAGING = Path(__file__).resolve().parents[1] / "deploy/packaging"
sys.path[:0] = [str(PACKAGING), str(PACKAGING / "site")]
import documents
import hooks
import notices


class SiteTest(unittest.TestCase):
    def test_finds_missing_files_missing_anchors_and_other_hosts(self):
        good = ['<a href="#here">', '<a href="a.html#here">', '<a href="https://example.org">']
        bad = ['<a href="#gone">', '<a href="a.html#gone">', '<a href="../a.html">', '<img src="b.png">', '<img src="//example.org/b">']
        with tempfile.TemporaryDirectory() as site:
            for tag in good + bad:
                Path(site, "a.html").write_text('<h1 id="here">' + tag)
                self.assertEqual(any(hooks.find_bad_links(Path(site))), tag in bad, tag)

    def test_warns_of_a_page_that_no_index_lists(self):
        files = [File(name, "docs", "site", False) for name in ("listed.md", "new.md", "design.md")]
        with self.assertLogs(hooks.log, "WARNING") as logged:
            hooks.on_nav(SimpleNamespace(pages=[SimpleNamespace(file=files[0])]), Files(files))
        self.assertEqual([each.message.split()[0] for each in logged.records], ["new.md"])

    def test_the_notices_list_every_library_in_the_source_maps_of_the_theme(self):
        maps = "".join(path.read_text(encoding="utf-8") for path in Path(get_theme_dir("material")).glob("assets/*/*.map"))
        bundled = set(re.findall(r"node_modules/([\w-]+)/", maps))
        self.assertIn("rxjs", bundled)
        self.assertEqual(list(documents.SITE.glob("assets/javascripts/*/")), [], "no notice covers the libraries of these folders")
        self.assertEqual(bundled - {work["name"] for work in notices.describe_theme("1")["components"]}, set())

    def test_a_command_stays_code_inside_its_step(self):
        page = markdown(hooks.indent_lists("Steps:\n1. Run:\n\n       adn start\n2. Wait."))
        self.assertRegex(page, r"(?s)<li>.*<pre><code>adn start\n</code></pre>\s*</li>\s*<li>")


def list_names():
    """Maps every name that a user may paste to the reference page that defines it."""
    option, route = r"(?<![\w-])--[a-z][\w-]*", r"(?m)^### [A-Z]+ (/\S*)"
    first_column, code = r"(?m)^\| `([\w.-]+)` \|", r"`([a-z]+(?:-[a-z]+)+)`"
    patterns = {
        "commands": [option, r"(?m)^## (adn .*)"], "chaos-catalogue": [r"(?m)^## (\S+)$"],
        "public-api": [route, code], "admin-api": [route, code], "rest": [code],
        "configuration": [first_column, r"`(ADN_\w+)`"], "conditions": [first_column], "log-codes": [first_column],
        "metrics": [first_column], "events": [r"(?m)^### (\S+)$"]}
    names = {}
    for page, kinds in patterns.items():
        generated = documents.REFERENCE / f"{page}.md"
        text = (generated if generated.exists() else hooks.DOCS / f"reference/{page}.md").read_text(encoding="utf-8")
        assert re.search(kinds[0], text), f"{page}.md has changed its form"
        names |= {name: f"reference/{page}.html" for kind in kinds for name in re.findall(kind, text)}
    return names


class SearchTest(unittest.TestCase):
    # What a user pastes, and what the first result must then show.
    PASTED = {
        "--skip-closing": "--skip-closing",
        "--activate-in=2d": "--activate-in",
        "Prefer: wait": "Prefer: wait",
        "/v1/admin/transfers": "/v1/admin/transfers",
        "http://127.0.0.1:4180/v1/node/status?pretty": "/v1/node/status",
        "swap-blocked: parameters-missing": "parameters-missing",
        "adn.p2p.max-peers = 8": "adn.p2p.max-peers"}
    # Words of the field that adn does not use itself, and the page that must come first.
    SYNONYMS = {
        "failover": "tasks/run-a-clustered-validator.html",
        "high availability": "tasks/run-a-clustered-validator.html",
        "chain halted": "runbooks/stalled-chain.html"}
    TASKS = ("vote", "backup")
    CONTRIBUTORS = ("Jetty serves the HTTP ports", "map for code reviewers")

    @classmethod
    def setUpClass(cls):
        cls.names = list_names()
        typed = [*cls.PASTED, *cls.SYNONYMS, *cls.TASKS, *cls.CONTRIBUTORS]
        checks = Path(__file__).with_name("search_checks.js").read_text()
        script = f"<script>const TYPED = {json.dumps(typed)}, NAMES = {json.dumps(list(cls.names))};\n{checks}</script>"
        with tempfile.TemporaryDirectory() as folder:
            for entry in documents.SITE.iterdir():
                Path(folder, entry.name).symlink_to(entry)
            page = Path(folder, "checks.html")
            page.write_text((documents.SITE / "index.html").read_text(encoding="utf-8") + script, encoding="utf-8")
            # The budget is in the page's own time, which stands still while the page computes.
            browser = subprocess.run(
                [os.environ.get("TEST_CHROMIUM", "chromium"), "--headless", "--no-sandbox", "--disable-gpu", "--enable-logging=stderr",
                 f"--user-data-dir={folder}/profile", "--virtual-time-budget=60000", "--dump-dom", page.as_uri()],
                capture_output=True, text=True, timeout=600)
        report = re.search(r"REPORT (%7B[^<\s]*)", browser.stdout)
        assert report, "The page has not finished its searches:\n" + browser.stderr
        cls.report = json.loads(unquote(report[1]))

    def test_the_first_result_shows_what_was_pasted(self):
        for query, shown in self.PASTED.items():
            with self.subTest(query):
                self.assertIn(shown, self.report["typed"][query][0]["text"])

    def test_a_word_of_the_field_leads_to_its_page_first(self):
        for query, page in self.SYNONYMS.items():
            with self.subTest(query):
                self.assertEqual(self.report["typed"][query][0]["page"].partition("#")[0], page)

    def test_a_common_word_leads_to_a_task_first(self):
        for query in self.TASKS:
            with self.subTest(query):
                self.assertRegex(self.report["typed"][query][0]["page"], "^(tasks|runbooks)/")

    def test_the_pages_for_contributors_stay_out(self):
        for query in self.CONTRIBUTORS:
            for result in self.report["typed"][query]:
                self.assertNotRegex(result["page"], "^design|review-map")

    def test_every_name_leads_to_a_section_that_has_it_and_finds_its_reference(self):
        index = (documents.SITE / "search/search_index.js").read_text().removeprefix("var __index = ").rstrip(";\n")
        texts = {each["location"]: f"{each['title']} {each['text']}".lower() for each in json.loads(index)["docs"]}
        for name, reference in self.names.items():
            with self.subTest(name):
                found = self.report["names"][name]
                self.assertIn(reference, [location.partition("#")[0] for location in found])
                self.assertRegex(texts[found[0]], re.escape(name.lower()) + r"(?![\w-])")


if __name__ == "__main__":
    unittest.main()
