"""Shows that the checks of the documentation site find faults. It needs Debian's Python, which has MkDocs."""

import re
import sys
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace

from markdown import markdown
from mkdocs.structure.files import File, Files
from mkdocs.utils import get_theme_dir

PACKAGING = Path(__file__).resolve().parents[1] / "deploy/packaging"
sys.path[:0] = [str(PACKAGING), str(PACKAGING / "site")]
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
        files = [File(name, "docs", "site", False) for name in ("listed.md", "new.md", "adr/0000-new.md")]
        with self.assertLogs(hooks.log, "WARNING") as logged:
            hooks.on_nav(SimpleNamespace(pages=[SimpleNamespace(file=files[0])]), Files(files))
        self.assertEqual([each.message.split()[0] for each in logged.records], ["new.md", "adr/0000-new.md"])

    def test_the_notices_list_every_library_in_the_source_maps_of_the_theme(self):
        maps = "".join(path.read_text(encoding="utf-8") for path in Path(get_theme_dir("material")).glob("assets/**/*.map"))
        bundled = set(re.findall(r"node_modules/([\w-]+)/", maps))
        self.assertIn("lunr", bundled)
        self.assertEqual(bundled - {work["name"] for work in notices.describe_theme("1")["components"]}, set())

    def test_a_command_stays_code_inside_its_step(self):
        page = markdown(hooks.indent_lists("Steps:\n1. Run:\n\n       adn start\n2. Wait."))
        self.assertRegex(page, r"(?s)<li>.*<pre><code>adn start\n</code></pre>\s*</li>\s*<li>")


if __name__ == "__main__":
    unittest.main()
