"""Checks what the packages in a directory contain, without installing them. usage: contents.py DIRECTORY"""

import functools
import hashlib
import io
import json
import os
import re
import subprocess
import sys
import tarfile
import unittest
import zipfile
from pathlib import Path

UPGRADE_CODE = re.compile(rb"org/alphadelta/(node/swap|cli/swap|testnet|chaos)/")


@functools.cache
def untar(content):
    with tarfile.open(fileobj=io.BytesIO(content)) as archive:
        return {each.name: (each, archive.extractfile(each).read() if each.isfile() else b"") for each in archive}


def entries(package):
    """Returns the header and the content of each entry that a package installs, by path."""
    if package.suffix == ".deb":
        return untar(subprocess.check_output(["dpkg-deb", "--fsys-tarfile", package]))
    outer = untar(package.read_bytes())
    if package.suffix == ".gz":
        return outer
    layers = json.loads(outer["manifest.json"][1])[0]["Layers"]
    return {path: entry for layer in layers for path, entry in untar(outer[layer][1]).items()}


@functools.cache
def has_upgrade_code(content):
    jar = zipfile.ZipFile(io.BytesIO(content))
    return any(UPGRADE_CODE.search(jar.read(name)) for name in jar.namelist())


class Contents(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.packages = {path.name: entries(path) for kind in ("gz", "deb", "tar") for path in FOLDER.glob("*." + kind)}

    def files(self, package, pattern):
        return {path: content for path, (_, content) in self.packages[package].items() if re.search(pattern, path)}

    def test_every_package_has_a_checksum(self):
        self.assertEqual(len(self.packages), 6)
        checked = subprocess.check_output(["sha256sum", "--check", "SHA256SUMS"], cwd=FOLDER, text=True)
        self.assertLessEqual(set(self.packages), set(re.findall(r"(\S+): ", checked)))

    def test_only_the_mainnet_packages_have_no_upgrade_code(self):
        for package in self.packages:
            found = any(map(has_upgrade_code, self.files(package, r"/adn[^/]*\.jar$").values()))
            self.assertEqual(found, "mainnet" not in package, package)
            self.assertTrue(self.files(package, "/mainnet/adn.jar$"), package)

    def test_the_sbom_has_the_hash_of_every_jar_and_of_nothing_else(self):
        for package in self.packages:
            (sbom,) = self.files(package, "/sbom.cdx.json$").values()
            self.assertEqual(sbom, (FOLDER / (package + ".cdx.json")).read_bytes())
            listed = {each["content"] for part in json.loads(sbom)["components"] for each in part.get("hashes", [])}
            jars = self.files(package, r"^(?!.*/runtime/).*\.jar$").values()
            self.assertEqual(listed, {hashlib.sha256(jar).hexdigest() for jar in jars}, package)

    def test_every_library_has_its_licence(self):
        for package in self.packages:
            (index,) = self.files(package, "/licenses/README.txt$").values()
            texts = {path.partition("/licenses/")[2]: text for path, text in self.files(package, "/licenses/").items()}
            for path in self.files(package, r"^(?!.*/runtime/).*/lib/[^/]*\.jar$"):
                listed = re.search(rf"(?m)^{re.escape(Path(path).name)}: .*((\n +\S+)+)", index.decode())[1].split()
                self.assertRegex(b"".join(texts[name] for name in listed), rb"(?i)warrant", path)
            self.assertIn(b"Original SSLeay License", texts["AWS-LC.txt"])
            self.assertIn("BIP-39.txt", texts)

    def test_the_tarball_has_what_its_guides_refer_to(self):
        (tarball,) = (name for name in self.packages if re.fullmatch(r"adn-\d.*\.gz", name))
        self.assertEqual(len(self.files(tarball, r"/javadoc/.*/behavior/(Behavior|Forger)\.html$")), 2)
        self.assertFalse(self.files(tarball, "/packaging/|node_modules"))
        for page, content in self.files(tarball, r"^[^/]+/(docs|examples)/.*\.md$").items():
            for link in re.findall(r"\]\(([\w./-]*(?:examples|verifier)/[\w./-]+)", content.decode()):
                self.assertTrue(os.path.normpath(Path(page).parent / link) in self.packages[tarball], f"{page}: {link}")

    def test_the_documents_include_the_generated_reference(self):
        for package in (name for name in self.packages if not name.endswith(".oci.tar")):
            pages = {Path(path).name: content for path, content in self.files(package, "/docs/reference/").items()}
            self.assertIn(b"\n## adn proposal vote\n", pages["commands.md"])
            self.assertIn(b"\n## equivocate-votes\n", pages["chaos-catalogue.md"])
            self.assertIn("/readyz", json.loads(pages["openapi.json"])["paths"])
            self.assertIn("/v1/admin/votes", json.loads(pages["admin-openapi.json"])["paths"])

    def test_the_documents_include_the_site_with_its_search_and_licences(self):
        for package in (name for name in self.packages if not name.endswith(".oci.tar")):
            site = {path.partition("/site/")[2]: content for path, content in self.files(package, "/site/").items()}
            self.assertIn(b"Pay and build", site["index.html"])
            self.assertIn(b"reference/public-api.html#get-readyz", site["search/search_index.js"])
            self.assertIn(b"Material for MkDocs", site["notices.txt"])
            self.assertIn("pkg:pypi/mkdocs-material@", (FOLDER / (package + ".cdx.json")).read_text())

    def test_the_native_libraries_are_unpacked(self):
        for package in self.packages:
            for library in ("leveldbjni", "pkcs11wrapper"):
                found = self.files(package, rf"/native/(.*/)?lib{library}\.so$").values()
                self.assertEqual([content[:4] for content in found], [b"\x7fELF"] * (2 if package.endswith(".gz") else 1), package)

    def test_no_library_announces_a_security_provider(self):
        """The runtime would create it at the first use of TLS, and so load the native Ed25519 library in every command."""
        for package in self.packages:
            for path, jar in self.files(package, r"^(?!.*/runtime/).*/lib/[^/]*\.jar$").items():
                self.assertNotIn("META-INF/services/java.security.Provider", zipfile.ZipFile(io.BytesIO(jar)).namelist(), path)

    def test_nothing_depends_on_the_builder_or_is_writable_by_the_node(self):
        for package, all_entries in self.packages.items():
            self.assertEqual(len({header.mtime for header, _ in all_entries.values()}), 1, package)
            for path, (header, _) in all_entries.items():
                if not header.issym() and path not in ("tmp", "var/lib/adn"):
                    self.assertIn((header.uid, header.mode), [(0, 0o644), (0, 0o755)], path)

    def test_dpkg_owns_nothing_in_the_home_and_the_image_has_no_shell(self):
        for package in self.packages:
            self.assertFalse(self.files(package, r"^\./var\b|bin/(ba|da)?sh$"), package)


if __name__ == "__main__":
    FOLDER = Path(sys.argv.pop())
    unittest.main()
