"""The hooks of mkdocs.yml. They add the files outside docs/, write the index of the search, and check the result.

Every warning fails the build, because mkdocs.yml is strict.
"""

import html
import json
import logging
import os
import re
import shutil
import textwrap
from pathlib import Path
from urllib.parse import unquote, urlsplit

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File

HERE = Path(__file__).resolve().parent
SOURCES = HERE.parents[2]
DOCS = SOURCES / "docs"
REFERENCE = SOURCES / "target/reference"
COPIES = SOURCES / "target/site-sources"
LINK = re.compile(r"(?<=\]\()(?!\w+:|/)[^)#\s]+")
LIST_MARKER = re.compile(r"([-*]|\d+\.) +")
FOR_CONTRIBUTORS = ("design.", "background/review-map.")  # in neither the navigation nor the search
log = logging.getLogger("mkdocs.adn")


def on_config(config):
    logging.getLogger("mkdocs.structure.nav").setLevel(logging.WARNING)  # on_nav judges the pages that it would list
    # GitHub's anchors, so that one link works there and here.
    config.mdx_configs["toc"]["slugify"] = lambda title, _: re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")


# --- files outside docs/ ----------------------------------------------------------------------------------------------


def find_target(origin, link):
    """Returns the file or folder of the repository that a link names, or None."""
    target = Path(os.path.normpath(origin.parent / link))
    if target.parent == DOCS / "reference" and (REFERENCE / target.name).exists():
        return target
    return target if target.exists() and SOURCES in target.parents else None


def name_in_site(path):
    """Pages outside docs/ go below project/, and other files and folders become pages below source/."""
    if DOCS in (path, *path.parents):
        return str((path / "README.md" if path.is_dir() else path).relative_to(DOCS))
    name = "/".join(part.lstrip(".") for part in path.relative_to(SOURCES).parts)
    return f"project/{name}" if path.suffix == ".md" else f"source/{name}.md"


def read_as_page(path):
    title = f"# {path.name}\n\nThis is `{path.relative_to(SOURCES)}` in adn's sources.\n\n"
    if path.is_dir():
        names = sorted(name for name in os.listdir(path) if not re.fullmatch(r"\..*|.*~|node_modules|__pycache__", name))
        return title + "".join(f"- [{name}]({path.name}/{name})\n" for name in names)
    text = path.read_text(encoding="utf-8")
    return text if path.suffix == ".md" else f"{title}``````\n{text.rstrip()}\n``````\n"


def has_links(path):
    return path.suffix == ".md" or path.is_dir()


def on_files(files, config):
    """Adds the generated reference, the pages at the top of the repository, and whatever the pages link to."""
    if not REFERENCE.is_dir():
        raise PluginError("The generated reference is missing. Run .ci/site once.")
    for path in sorted(REFERENCE.iterdir()):
        if placeholder := files.get_file_from_path("reference/" + path.name):
            files.remove(placeholder)
        files.append(File("reference/" + path.name, str(REFERENCE.parent), config.site_dir, False))
    placeholders = {DOCS / "reference" / path.name for path in REFERENCE.iterdir()}
    paths = sorted({*DOCS.rglob("*.md"), *SOURCES.glob("*.md")} - placeholders)
    for path in paths:  # the list grows
        text, name = read_as_page(path), name_in_site(path)
        if DOCS not in path.parents:
            (COPIES / name).parent.mkdir(parents=True, exist_ok=True)
            (COPIES / name).write_text(text, encoding="utf-8")
            files.append(File(name, str(COPIES), config.site_dir, False))
        if has_links(path):
            files.get_file_from_path(name).origin = path
            targets = {find_target(path, link) for link in LINK.findall(text)} - {None, *paths}
            paths += sorted(target for target in targets if DOCS not in (target, *target.parents))


# --- GitHub's Markdown ------------------------------------------------------------------------------------------------


def indent_lists(text):
    """GitHub nests a line that aligns with an item's text. Python-Markdown needs four spaces, and a blank line before a list."""
    lines, columns, fence_column = [""], [0], None  # columns: where the text of each open item begins
    for line in text.split("\n"):
        content = line.lstrip(" ")
        column = len(line) - len(content)
        if not content:
            lines.append("")
        elif fence_column is not None:
            lines.append("    " * (len(columns) - 1) + line[min(column, fence_column):])
            fence_column = None if content.startswith("```") else fence_column
        else:
            interrupts_paragraph = lines[-1] and column >= columns[-1]
            columns = [each for each in columns if each <= column]
            margin, marker = "    " * (len(columns) - 1), LIST_MARKER.match(content)
            if column - columns[-1] >= 4:
                lines.append(margin + line[columns[-1]:])
            elif marker and (marker[1] in ("-", "*", "1.") or not interrupts_paragraph):
                lines += ["", margin + content]
                columns.append(column + marker.end())
            else:
                lines.append(margin + content)
                fence_column = column if content.startswith("```") else None
    return "\n".join(lines[1:])


def on_page_markdown(markdown, page, **_):
    def redirect_link(link):
        target = find_target(page.file.origin, link[0])
        return os.path.relpath(name_in_site(target), Path(page.file.src_uri).parent) if target else link[0]

    if not hasattr(page.file, "origin"):
        return markdown
    if re.search(r"(?m)^ *```mermaid", markdown):
        log.warning(f"{page.file.src_uri} has a Mermaid diagram, which only GitHub draws. Draw it as text, or add an SVG file.")
    return indent_lists(LINK.sub(redirect_link, markdown))


def on_page_content(content, **_):
    """Removes what Python-Markdown leaves behind: the margin of code in a list, and the backslash of a bar in a table."""
    content = re.sub(r"(<pre[^>]*><code[^>]*>)([^<]*)", lambda code: code[1] + textwrap.dedent(code[2]), content)
    return re.sub(r"<td.*</td>", lambda cell: cell[0].replace(r"\|", "|"), content)


# --- the finished site ------------------------------------------------------------------------------------------------


def on_nav(nav, files, **_):
    """A reader must be able to find every page of docs/. CONTRIBUTING.md leads to those for contributors."""
    listed = {page.file.src_uri for page in nav.pages}
    for name in (file.src_uri for file in files.documentation_pages()):
        if name not in listed and not name.startswith(("project/", "source/", *FOR_CONTRIBUTORS)):
            log.warning(f"{name} is missing from the nav of mkdocs.yml.")


def on_post_page(output, **_):
    """The white space of the theme's templates is half of a page."""
    navigation, tag, rest = output.partition("<article")
    return re.sub(r"\n\s+", "\n", navigation) + tag + rest


def remove_unused_files(site):
    """The sitemap has the date of the build, and 404.html works only at the root of a server."""
    shutil.rmtree(site / "assets/javascripts/lunr", ignore_errors=True)  # theme/assets/search.js replaces lunr and its worker
    shutil.rmtree(site / "assets/javascripts/workers")
    for path in [*site.glob("sitemap.xml*"), *site.glob("404.html"), *site.glob("assets/**/*.map")]:
        path.unlink()


def write_search_index(site):
    """Turns the index of MkDocs into the script that theme/assets/search.js loads."""
    file = site / "search/search_index.json"
    index = json.loads(file.read_bytes())
    sections = []
    for each in index["docs"]:
        if each["location"].startswith(("source/", *FOR_CONTRIBUTORS)):
            continue
        each |= {"title": html.unescape(each["title"]), "text": re.sub(r"\s+(?=[,.:;)](\s|$))", "", " ".join(each["text"].split()))}
        if "#" not in each["location"]:
            sections.append(each | {"text": None})  # MkDocs repeats the text of all sections here
        elif sections[-1]["text"] is None:
            sections[-1]["text"] = each["text"]  # the section of the page's title
        else:
            sections.append(each)
    file.with_suffix(".js").write_text(f"var __index = {json.dumps(index | {'docs': sections}, sort_keys=True)};\n")
    file.unlink()


def find_bad_links(site):
    """Yields each link to a missing file or anchor, and everything that a page would load from another host."""
    files = {str(path.relative_to(site)) for path in site.rglob("*") if path.is_file()}
    pages = {name: (site / name).read_text(encoding="utf-8") for name in sorted(files) if name.endswith(".html")}
    anchors = {name: set(re.findall(r' id="([^"]*)"', text)) for name, text in pages.items()}
    for name, text in pages.items():
        text = re.sub(r"<a [^>]*md-nav__link[^>]*>", "", text)  # MkDocs checks the navigation, and not again on every page
        for tag, link in sorted(set(re.findall(r'<(\w+)[^<>]*?\s(?:href|src)="([^"]*)"', text))):
            url = urlsplit(html.unescape(link))
            target = os.path.normpath(os.path.join(os.path.dirname(name), unquote(url.path))) if url.path else name
            if url.scheme or url.netloc:
                if tag != "a":
                    yield f"{name} loads {link} from another host."
            elif target not in files:
                yield f"{name} links to {link}, but there is no such file."
            elif url.fragment and unquote(url.fragment) not in anchors.get(target, ()):
                yield f"{name} links to {link}, but there is no such heading."


def on_post_build(config):
    site = Path(config.site_dir)
    remove_unused_files(site)
    write_search_index(site)
    for fault in find_bad_links(site):
        log.warning(fault)
