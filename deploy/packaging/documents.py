"""Generates the reference from the code, and builds the documentation site. `.ci/site` and build.py use it.

usage: documents.py JDK
"""

import html
import json
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
SOURCES = HERE.parent.parent
REFERENCE = SOURCES / "target/reference"
SITE = SOURCES / "target/site"
MKDOCS = Path("/usr/bin/mkdocs")  # Debian's, whichever Python comes first on the PATH
PORTS = (("public", "openapi.json"), ("admin", "admin-openapi.json"))


def format_type(schema):
    if "$ref" in schema:
        name = schema["$ref"].rpartition("/")[2]
        return f"[{name}](#{name.lower()})"
    if "enum" in schema:
        return " or ".join(f"`{value}`" for value in schema["enum"])
    if choices := schema.get("oneOf") or schema.get("anyOf"):
        return " or ".join(map(format_type, choices))
    kinds = schema.get("type", "any JSON value")
    kinds = [kinds] if isinstance(kinds, str) else kinds
    return " or ".join("list of " + format_type(schema["items"]) if kind == "array" else kind for kind in kinds)


def format_description(part):
    return html.escape(" ".join(part.get("description", "").split()), quote=False)


def format_table(heading, rows):
    """Returns a Markdown table without the columns that are empty."""
    used = [column for column in range(len(heading)) if any(row[column] for row in rows)]
    lines = [heading, ["---"] * len(heading), *rows] if rows else []
    return "\n".join("| " + " | ".join(line[column].replace("|", r"\|") for column in used) + " |" for line in lines)


def format_body(message):
    return ", or ".join(format_type(body["schema"]) + f" as `{media}`" if "$ref" in body.get("schema", {}) or "json" in media
                        else f"`{media}`" for media, body in message.get("content", {}).items())


def describe_operation(method, path, operation):
    yield f"### {method.upper()} {path}"
    yield html.escape(operation["summary"], quote=False).rstrip(".") + "."
    yield format_description(operation)
    yield format_table(("parameter", "in", "meaning"), [
        (f"`{each['name']}`" + ("" if each.get("required") else " (optional)"), each["in"], format_description(each))
        for each in operation.get("parameters", []) if each["in"] != "path" or "description" in each])
    if "requestBody" in operation:
        yield f"The body of the request is {format_body(operation['requestBody'])}."
    yield format_table(("status", "meaning", "body"), [
        (status, format_description(each), format_body(each))
        for status, each in operation["responses"].items() if not status.endswith("XX")])


def describe_schema(name, schema):
    yield f"### {name}"
    yield format_description(schema)
    if "properties" in schema:
        yield format_table(("field", "type", "meaning"), [
            (f"`{field}`" + ("" if field in schema.get("required", []) else " (optional)"), format_type(each), format_description(each))
            for field, each in schema["properties"].items()])
    else:
        pattern = schema.get("then", schema).get("pattern")
        yield f"Type: {format_type(schema)}" + (f", matching `{pattern}`." if pattern else ".")


def describe_port(port, file):
    """Yields the paragraphs of the page that shows an OpenAPI document."""
    document = json.loads((REFERENCE / file).read_bytes())
    yield f"# Routes of the {port} port"
    yield (f"Look up any route of the {port} port here, and the JSON that it takes and returns. [REST API](rest.md) explains how to"
           f" use them. This page shows [{file}]({file}), from which you can also generate a client.")
    yield format_description(document["info"]) + " Any route may answer with a status of 4xx or 5xx and a [Problem](#problem)."
    yield "## Routes"
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            yield from describe_operation(method, path, operation)
    yield "## Types"
    for name, schema in sorted(document["components"]["schemas"].items()):
        yield from describe_schema(name, schema)


def write_reference(jdk):
    shutil.rmtree(REFERENCE, ignore_errors=True)
    subprocess.run([jdk / "bin/java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Duser.language=en", "-Duser.country=US",
                    "-cp", SOURCES / "target/network-upgrades/adn-tools.jar", HERE / "Reference.java", REFERENCE], env={}, check=True)
    for port, file in PORTS:
        (REFERENCE / f"{port}-api.md").write_text("\n\n".join(filter(None, describe_port(port, file))) + "\n", encoding="utf-8")


def build_site(jdk):
    """Writes REFERENCE and SITE. The build network-upgrades must be up to date."""
    if not MKDOCS.exists():
        sys.exit("site: MkDocs is missing. Run 'apt install mkdocs-material'.")
    write_reference(jdk)
    if subprocess.run([MKDOCS, "build"], cwd=SOURCES, env={"LC_ALL": "C.UTF-8", "PYTHONDONTWRITEBYTECODE": "1"}).returncode:
        sys.exit("site: The documents have the faults that are listed above.")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    build_site(Path(sys.argv[1]))
