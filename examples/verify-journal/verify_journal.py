#!/usr/bin/env python3
"""Verify the event journal of an adn node without running adn. Needs Python 3.9 or newer and no other packages.

    verify_journal.py HOME              verify the home directory of a stopped node; nothing is written
    verify_journal.py EXPORT.jsonl      verify the output of `adn journal export`; "-" reads standard input

With --checkpoint, it also checks that the journal still contains the records of an earlier `adn journal checkpoint`.

This verifier was written from docs/reference/journal-format.md alone, so that it does not share bugs with the node. It checks
LevelDB's files and checksums, the sequence numbers and hash links of every stream, the encoding of every payload, the
anchor file in HOME/signing, and the certificate of every activated upgrade. To check that the events also make sense
together, use `adn journal verify`.

Exit codes: 0 valid, 2 usage error, 3 invalid, 4 no error found but something could not be checked.
"""

from __future__ import annotations

import argparse
import base64
import hashlib
import heapq
import json
import operator
import os
import re
import struct
import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, BinaryIO, NamedTuple

# --- findings ---------------------------------------------------------------------------------------------------------

FINDINGS_OF_A_KIND = 200
ERRORS = ("wrong", "damaged", "rolled-back", "rewritten")


class Finding(NamedTuple):
    """A problem with an event (stream and sequence) or with a byte (file and offset), and its description."""

    kind: str
    sentence: str
    stream: str = ""
    event: str = ""
    file: str = ""
    byte: str = ""


class Report:
    """Counts the events read and collects findings, up to a limit for each kind."""

    def __init__(self) -> None:
        self.events = 0
        self.streams: set[str] = set()
        self.findings: list[Finding] = []
        self._counts: dict[str, int] = {}
        self.damaged: set[Path] = set()

    def add(self, finding: Finding) -> None:
        count = self._counts.get(finding.kind, 0) + 1
        self._counts[finding.kind] = count
        if count <= FINDINGS_OF_A_KIND:
            self.findings.append(finding)

    def event(self, kind: str, stream: str, sequence: int, sentence: str) -> None:
        self.add(Finding(kind, f"{stream} {sequence}: {sentence}", stream=stream, event=str(sequence)))

    def file(self, kind: str, path: Path, offset: int, sentence: str) -> None:
        """Adds a finding about a file. Only its first damage is reported, because later errors may result from it."""
        if kind == "damaged":
            if path in self.damaged:
                return
            self.damaged.add(path)
        self.add(Finding(kind, f"{path} at byte {offset}: {sentence}", file=str(path), byte=str(offset)))

    def has(self, *kinds: str) -> bool:
        return any(kind in self._counts for kind in kinds)

    def verdict(self) -> str:
        return "wrong" if self.has(*ERRORS) else "unknown" if self.has("unknown") else "ok"

    def as_json(self) -> str:
        names = ("kind", "stream", "event", "file", "byte")
        findings = [{**{name: getattr(one, name) for name in names}, "message": one.sentence} for one in self.findings]
        whole = {"verdict": self.verdict(), "events": self.events, "streams": len(self.streams), "findings": findings}
        return json.dumps(whole, separators=(",", ":"))


class Damage(Exception):
    """Corrupted bytes at an offset of a file."""

    def __init__(self, path: Path, offset: int, sentence: str) -> None:
        super().__init__(sentence)
        self.path, self.offset, self.sentence = path, offset, sentence


class Malformed(Exception):
    """Bytes that are not the canonical encoding of a value."""


# --- CRC-32C, and the bit that explains a wrong one -------------------------------------------------------------------


def _crc_of_byte(value: int) -> int:
    for _ in range(8):
        value = value >> 1 ^ (0x82F63B78 if value & 1 else 0)
    return value


_BYTE = [_crc_of_byte(value) for value in range(256)]
_LOW = [_BYTE[crc & 255] ^ crc >> 8 for crc in _BYTE]
_PAIR = [low ^ high for high in _BYTE for low in _LOW]
_BYTE_OF_TOP = {crc >> 24: value for value, crc in enumerate(_BYTE)}
_ONE_BIT = {_BYTE[1 << bit] for bit in range(8)}


def crc32c(data: bytes) -> int:
    """Computes CRC-32C (Castagnoli), two bytes at a time."""
    crc = 0xFFFFFFFF
    for (pair,) in struct.iter_unpack("<H", data[: len(data) & ~1]):
        crc = crc >> 16 ^ _PAIR[(crc ^ pair) & 0xFFFF]
    if len(data) & 1:
        crc = crc >> 8 ^ _BYTE[(crc ^ data[-1]) & 255]
    return crc ^ 0xFFFFFFFF


def unmasked(crc: int) -> int:
    """Undoes LevelDB's masking, which rotates a CRC by 15 bits and adds a constant."""
    rotated = (crc - 0xA282EAD8) & 0xFFFFFFFF
    return (rotated >> 17 | rotated << 15) & 0xFFFFFFFF


def masked(crc: int) -> int:
    return ((crc >> 15 | crc << 17) + 0xA282EAD8) & 0xFFFFFFFF


def flipped_byte(length: int, difference: int) -> int | None:
    """Returns the offset at which one flipped bit would cause this CRC difference in `length` bytes, if any."""
    for offset in range(length - 1, -1, -1):
        if difference in _ONE_BIT:
            return offset
        top = _BYTE_OF_TOP[difference >> 24]
        difference = ((difference ^ _BYTE[top]) << 8 | top) & 0xFFFFFFFF
    return None


def flipped_in(data: bytes, stored: int) -> int | None:
    """Locates one flipped bit from data and its masked CRC. Returns -4 to -1 if the bit is in the CRC itself."""
    actual = crc32c(data)
    wrong_bits = stored ^ masked(actual)
    if wrong_bits & (wrong_bits - 1) == 0:
        return (wrong_bits.bit_length() - 1) // 8 - 4
    return flipped_byte(len(data), actual ^ unmasked(stored))


# --- LevelDB: logs ----------------------------------------------------------------------------------------------------

LOG_BLOCK = 32768
LOG_HEADER = 7
SECTOR = 512
BROKEN, FULL, FIRST, MIDDLE, LAST = range(5)
_BEGINNING = re.compile(rb"(?=.{6}[\x01\x02])", re.DOTALL)


class Fragment(NamedTuple):
    """A part of a log record that lies within one block of 32 KiB."""

    offset: int
    kind: int
    data: bytes


def fragment_at(data: bytes, at: int, limit: int) -> Fragment | None:
    """Returns the fragment at this offset, if it ends within the limit and has a correct checksum."""
    if at + LOG_HEADER > limit:
        return None
    stored, length, kind = struct.unpack_from("<IHB", data, at)
    end = at + LOG_HEADER + length
    if end > limit or not FULL <= kind <= LAST or masked(crc32c(data[at + 6 : end])) != stored:
        return None
    return Fragment(at, kind, data[at + LOG_HEADER : end])


def changed_byte(data: bytes, at: int) -> int | None:
    """Returns the file offset of the single flipped bit that explains the broken fragment at `at`, if any."""
    rest = data[at:].rstrip(b"\0")
    alone = rest.lstrip(b"\0")
    if len(alone) == 1 and alone[0] & (alone[0] - 1) == 0:
        return at + len(rest) - 1  # a flipped bit in the unwritten, zero-filled tail
    if at + LOG_HEADER > len(data):
        return None
    stored, length = struct.unpack_from("<IH", data, at)
    for bit in range(16):
        end = at + LOG_HEADER + (length ^ 1 << bit)
        if end <= end_of_block(data, at) and masked(crc32c(data[at + 6 : end])) == stored:
            return at + 4 + bit // 8
    end = at + LOG_HEADER + length
    found = flipped_in(data[at + 6 : end], stored) if end <= end_of_block(data, at) else None
    return None if found is None else at + (found + 4 if found < 0 else found + 6)


def end_of_block(data: bytes, at: int) -> int:
    return min(len(data), at - at % LOG_BLOCK + LOG_BLOCK)


def next_record(data: bytes, at: int) -> int | None:
    """Returns the offset of the next valid record. It ignores block boundaries, because a lost byte shifts them."""
    for match in _BEGINNING.finditer(data, at + 1):
        fragment = fragment_at(data, match.start(), min(len(data), match.start() + LOG_BLOCK))
        if fragment and fragment.data:
            return fragment.offset
    return None


def is_partly_unwritten(data: bytes, at: int) -> bool:
    """Returns whether the fragment was only partly written: it is cut off, or its end or a whole sector is zero."""
    length = struct.unpack_from("<H", data, at + 4)[0] if at + LOG_HEADER <= len(data) else len(data)
    end = at + LOG_HEADER + length
    if end > len(data):
        return True
    end = min(end, end_of_block(data, at))
    starts = [at, *range(at - at % SECTOR + SECTOR, end, SECTOR)]
    sectors = zip(starts, starts[1:] + [end])
    return data[end - 8 : end] == bytes(8) or not all(any(data[first:last]) for first, last in sectors)


def fragments(path: Path, data: bytes, report: Report) -> Iterator[Fragment]:
    """Yields the fragments of a log. An unreadable stretch is yielded as one fragment of kind BROKEN."""
    at: int | None = 0
    while at is not None and at < len(data):
        block = end_of_block(data, at)
        if block - at < LOG_HEADER and block % LOG_BLOCK == 0:
            padding = data[at:block]
            if any(padding):
                report.file("damaged", path, at + len(padding) - len(padding.lstrip(b"\0")), "the padding is not zero")
            at = block
            continue
        fragment = fragment_at(data, at, block)
        if fragment is None and not any(data[at:]):
            return
        yield fragment or Fragment(at, BROKEN, b"")
        at = at + LOG_HEADER + len(fragment.data) if fragment else next_record(data, at)


def report_broken(path: Path, data: bytes, at: int, start: int, report: Report) -> None:
    """Reports a broken fragment as damage, or as a torn write at `start` if a crash can explain it."""
    changed = changed_byte(data, at)
    if changed is not None:
        report.file("damaged", path, changed, "one bit is flipped")
    elif next_record(data, at) is None and is_partly_unwritten(data, at):
        report.file("torn", path, start, "a crash cut off the last record before its write was confirmed")
    else:
        report.file("damaged", path, at, "a complete record was changed after it was written")


def log_records(path: Path, report: Report) -> Iterator[tuple[int, bytes]]:
    """Yields the offset and content of every complete record in a log or MANIFEST."""
    data = path.read_bytes()
    parts: list[Fragment] = []
    last = FULL
    for fragment in fragments(path, data, report):
        continues = fragment.kind in (MIDDLE, LAST)
        if fragment.kind == BROKEN:
            report_broken(path, data, fragment.offset, parts[0].offset if parts else fragment.offset, report)
        elif last != BROKEN and continues != bool(parts):
            report.file("damaged", path, fragment.offset, "a record fragment does not continue the previous one")
        last = fragment.kind
        parts = parts + [fragment] if continues and parts else [fragment]
        if parts[0].kind in (FULL, FIRST) and last in (FULL, LAST):
            yield parts[0].offset, b"".join(part.data for part in parts)
        if last in (FULL, LAST, BROKEN):
            parts = []
    if parts:
        report.file("torn", path, parts[0].offset, "the file ends inside a record whose write was never confirmed")


# --- LevelDB: numbers, batches, the MANIFEST --------------------------------------------------------------------------


def varint(data: bytes, at: int) -> tuple[int, int]:
    """Reads an unsigned varint. Returns its value and the offset after it."""
    value = shift = 0
    while True:
        if at >= len(data) or shift > 63:
            raise Malformed("a varint is cut off or too long")
        byte = data[at]
        at += 1
        value |= (byte & 127) << shift
        if byte < 128:
            return value, at
        shift += 7


def chunk(data: bytes, at: int) -> tuple[bytes, int]:
    """Reads length-prefixed bytes. Returns them and the offset after them."""
    length, at = varint(data, at)
    if at + length > len(data):
        raise Malformed("a length exceeds the remaining data")
    return data[at : at + length], at + length


class Entry(NamedTuple):
    """One write to the store. Entries sort by key, newest first. `value` is None for a deletion."""

    key: bytes
    age: int
    value: bytes | None


def batch_entries(path: Path, offset: int, data: bytes) -> list[Entry]:
    """Returns the writes of one batch. They are numbered consecutively from the batch's sequence number."""
    if len(data) < 12:
        raise Damage(path, offset, "a write batch is shorter than its header")
    number, count = struct.unpack_from("<QI", data)
    entries: list[Entry] = []
    at = 12
    try:
        while at < len(data):
            kind, at = data[at], at + 1
            key, at = chunk(data, at)
            value, at = chunk(data, at) if kind == 1 else (None, at)
            entries.append(Entry(key, -(number + len(entries)), value))
    except Malformed as malformed:
        raise Damage(path, offset, f"malformed write batch: {malformed}") from malformed
    if len(entries) != count or not entries:
        raise Damage(path, offset, f"a write batch has {len(entries)} entries, but its header says {count}")
    return entries


class TableFile(NamedTuple):
    """A table file as the MANIFEST describes it."""

    level: int
    number: int
    size: int
    smallest: bytes
    largest: bytes


@dataclass
class Version:
    """The set of live files, after applying all edits in the MANIFEST."""

    log: int = 0
    previous_log: int = 0
    last_change: int = 0
    tables: dict[int, TableFile] = field(default_factory=dict)

    def edit(self, data: bytes) -> None:
        at = 0
        while at < len(data):
            tag, at = varint(data, at)
            if tag == 1:
                _, at = chunk(data, at)
            elif tag in (2, 3, 4, 9):
                number, at = varint(data, at)
                name = {2: "log", 4: "last_change", 9: "previous_log"}.get(tag)
                if name:
                    setattr(self, name, number)
            elif tag in (5, 6, 7):
                level, at = varint(data, at)
                at = self._file(tag, level, data, at)
            else:
                raise Malformed(f"unknown tag {tag}")

    def _file(self, tag: int, level: int, data: bytes, at: int) -> int:
        if tag == 5:
            return chunk(data, at)[1]
        number, at = varint(data, at)
        if tag == 6:
            self.tables.pop(number, None)
            return at
        size, at = varint(data, at)
        smallest, at = chunk(data, at)
        largest, at = chunk(data, at)
        self.tables[number] = TableFile(level, number, size, smallest, largest)
        return at


def read_manifest(directory: Path, report: Report) -> Version:
    """Reads the MANIFEST that the file CURRENT names."""
    current = directory / "CURRENT"
    if not current.is_file():
        raise Damage(current, 0, "no such file")
    name = current.read_bytes()
    if not re.fullmatch(rb"MANIFEST-\d{6,}\n", name):
        raise Damage(current, 0, "the file does not name a MANIFEST")
    path = directory / name.decode().strip()
    if not path.is_file():
        others = any(directory.glob("MANIFEST-*"))
        raise Damage(current if others else path, 0, f"CURRENT names {path.name}, which does not exist")
    version = Version()
    for offset, data in log_records(path, report):
        try:
            version.edit(data)
        except Malformed as malformed:
            raise Damage(path, offset, f"malformed MANIFEST edit: {malformed}") from malformed
    if not version.log:
        raise Damage(path, 0, "the MANIFEST does not name a log file")
    return version


# --- LevelDB: tables --------------------------------------------------------------------------------------------------

FOOTER = 48
TABLE_MAGIC = 0xDB4775248B80FB57
BLOCK_TRAILER = 5


def unsnappy(data: bytes) -> bytes:
    """Decompresses Snappy's raw format: a length, followed by literals and back-references."""
    length, at = varint(data, 0)
    out = bytearray()
    while at < len(data):
        tag, at = data[at], at + 1
        size, kind = (tag >> 2) + 1, tag & 3
        if kind == 0:
            if size > 60:
                extra = size - 60
                size, at = int.from_bytes(data[at : at + extra], "little") + 1, at + extra
            out += data[at : at + size]
            at += size
            continue
        if kind == 1:
            size, distance, at = (tag >> 2 & 7) + 4, (tag >> 5) << 8 | data[at], at + 1
        else:
            width = 2 if kind == 2 else 4
            distance, at = int.from_bytes(data[at : at + width], "little"), at + width
        if not 0 < distance <= len(out) <= length:
            raise Malformed("a Snappy back-reference is out of range")
        for _ in range(size):
            out.append(out[-distance])
    if len(out) != length:
        raise Malformed(f"a Snappy block decompresses to {len(out)} bytes, expected {length}")
    return bytes(out)


def block_entries(data: bytes) -> Iterator[tuple[bytes, bytes]]:
    """Yields the key and value of each entry in a block. Keys are prefix-compressed."""
    (restarts,) = struct.unpack_from("<I", data, len(data) - 4)
    end = len(data) - 4 - 4 * restarts
    at, key = 0, b""
    while at < end:
        shared, at = varint(data, at)
        own, at = varint(data, at)
        size, at = varint(data, at)
        key = key[:shared] + data[at : at + own]
        yield key, data[at + own : at + own + size]
        at += own + size


def age_of(key: bytes) -> tuple[bytes, int]:
    """Splits a table key into the user key and its sequence number, negated so that the newest sorts first."""
    return key[:-8], -int.from_bytes(key[-7:], "little")


class Table:
    """Reads a table file block by block, in file order."""

    def __init__(self, path: Path, file: BinaryIO) -> None:
        self.path, self.file = path, file
        self.size = path.stat().st_size

    def read(self, offset: int, size: int) -> bytes:
        self.file.seek(offset)
        return self.file.read(size)

    def block(self, offset: int, size: int) -> bytes:
        data = self.read(offset, size + BLOCK_TRAILER)
        if len(data) < size + BLOCK_TRAILER:
            raise Damage(self.path, offset, "a block extends past the end of the file")
        (stored,) = struct.unpack_from("<I", data, size + 1)
        if masked(crc32c(data[: size + 1])) != stored:
            flipped = flipped_in(data[: size + 1], stored)
            if flipped is None:
                raise Damage(self.path, offset, "a block has a wrong checksum")
            flipped += size + BLOCK_TRAILER if flipped < 0 else 0
            raise Damage(self.path, offset + flipped, "one bit is flipped")
        if data[size] not in (0, 1):
            raise Damage(self.path, offset + size, f"a block has the unknown compression type {data[size]}")
        return unsnappy(data[:size]) if data[size] else data[:size]

    def footer(self) -> tuple[tuple[int, int], tuple[int, int]]:
        """Returns the offset and size of the metaindex block and of the index block."""
        at = self.size - FOOTER
        footer = self.read(at, FOOTER) if at >= 0 else b""
        if footer[40:] != struct.pack("<Q", TABLE_MAGIC):
            raise Damage(self.path, max(self.size - 8, 0), "the table does not end with LevelDB's magic number")
        numbers, end = [], 0
        for _ in range(4):
            number, end = varint(footer, end)
            numbers.append(number)
        follows = numbers[0] + numbers[1] + BLOCK_TRAILER == numbers[2]
        if not follows or numbers[2] + numbers[3] + BLOCK_TRAILER != at or any(footer[end:40]) or not footer[end - 1]:
            raise Damage(self.path, at, "the footer does not point to the two index blocks")
        return (numbers[0], numbers[1]), (numbers[2], numbers[3])

    def entries(self, report: Report) -> Iterator[Entry]:
        """Yields all entries in order, skipping damaged blocks. The blocks must cover the file without gaps."""
        metaindex, index = self.footer()
        expected = 0
        for _, handle in block_entries(self.block(*index)):
            offset, at = varint(handle, 0)
            size, _ = varint(handle, at)
            try:
                self._follows(offset, expected)
                for key, value in block_entries(self.block(offset, size)):
                    yield Entry(*age_of(key), value if key[-8] else None)
            except Damage as damage:
                report.file("damaged", self.path, damage.offset, damage.sentence)
            expected = offset + size + BLOCK_TRAILER
        for _, handle in block_entries(self.block(*metaindex)):  # meta blocks, such as a Bloom filter
            offset, at = varint(handle, 0)
            size, _ = varint(handle, at)
            self._follows(offset, expected)
            self.block(offset, size)
            expected = offset + size + BLOCK_TRAILER
        self._follows(metaindex[0], expected)

    def _follows(self, offset: int, expected: int) -> None:
        if offset != expected:
            raise Damage(self.path, expected, f"a block should start here, but starts at byte {offset}")


# --- LevelDB: all of it, in order of the keys -------------------------------------------------------------------------

_BY_KEY_AND_AGE = operator.itemgetter(0, 1)


def log_files(directory: Path, version: Version, report: Report) -> list[Path]:
    """Returns the live logs, oldest first: the MANIFEST's current log, all later ones, and its previous log."""
    numbers = sorted(int(path.stem) for path in directory.glob("*.log") if path.stem.isdigit())
    live = [number for number in numbers if number >= version.log or 0 < number == version.previous_log]
    if version.log not in live:
        report.file("damaged", directory / f"{version.log:06d}.log", 0, "listed in the MANIFEST, but missing")
    return [directory / f"{number:06d}.log" for number in live]


def table_path(directory: Path, table: TableFile) -> Path:
    """Returns a table's path. Older stores use the suffix `.sst`, and newer ones `.ldb`."""
    for suffix in (".ldb", ".sst"):
        path = directory / f"{table.number:06d}{suffix}"
        if path.is_file():
            return path
    raise Damage(directory / f"{table.number:06d}.sst", 0, "listed in the MANIFEST, but missing")


class Store:
    """Reads a LevelDB store that no process has open. Tables are streamed, and logs are loaded into memory."""

    def __init__(self, directory: Path, report: Report) -> None:
        self.directory, self.report = directory, report
        self.last_in_tables = 0

    def changes(self) -> Iterator[Entry]:
        """Yields the newest write of every key, in key order."""
        version = read_manifest(self.directory, self.report)
        files = log_files(self.directory, version, self.report)
        logs = [self._log(path) for path in files]
        sources = [self._tables(tables) for tables in self._runs(version)]
        sources += [iter(sorted((entry for batch in log for entry in batch), key=_BY_KEY_AND_AGE)) for log in logs]
        last = None
        for entry in heapq.merge(*sources, key=_BY_KEY_AND_AGE):
            if entry.key != last:
                yield entry
            last = entry.key
        self._check_numbers(version, files, logs)

    def _runs(self, version: Version) -> list[list[TableFile]]:
        """Groups the tables into sorted runs: one for each table of level 0, and one for each higher level."""
        runs: dict[tuple[int, int], list[TableFile]] = {}
        for table in version.tables.values():
            runs.setdefault((table.level, 0 if table.level else table.number), []).append(table)
        return [sorted(run, key=lambda table: age_of(table.smallest)) for run in runs.values()]

    def _tables(self, tables: list[TableFile]) -> Iterator[Entry]:
        for table in tables:
            try:
                path = table_path(self.directory, table)
                with path.open("rb") as file:
                    for entry in Table(path, file).entries(self.report):
                        self.last_in_tables = max(self.last_in_tables, -entry.age)
                        yield entry
            except Damage as damage:
                self.report.file("damaged", damage.path, damage.offset, damage.sentence)
            except (Malformed, struct.error, IndexError) as error:
                self.report.file("damaged", path, 0, f"malformed table: {error}")

    def _log(self, path: Path) -> list[list[Entry]]:
        """Returns the batches of a log, and checks that their sequence numbers are consecutive."""
        batches: list[list[Entry]] = []
        for offset, data in log_records(path, self.report):
            try:
                batch = batch_entries(path, offset, data)
            except Damage as damage:
                self.report.file("damaged", path, offset, damage.sentence)
                continue
            expected = 1 - batches[-1][-1].age if batches else -batch[0].age
            if -batch[0].age != expected:
                self.report.file("damaged", path, offset, f"found write {-batch[0].age}, expected {expected}")
            batches.append(batch)
        return batches

    def _check_numbers(self, version: Version, files: list[Path], logs: list[list[list[Entry]]]) -> None:
        """Checks that sequence numbers run from the tables through the logs without a gap, up to the MANIFEST's."""
        if self.report.damaged:
            return
        last = self.last_in_tables
        for path, log in zip(files, logs):
            if log and -log[0][0].age != last + 1:
                self.report.file("damaged", path, 0, f"starts with write {-log[0][0].age}, expected {last + 1}")
                return
            last = -log[-1][-1].age if log else last
        if last < version.last_change and not self.report.has("torn"):
            self.report.file("damaged", files[0], 0, f"last write is {last}, expected {version.last_change} or later")


# --- canonical values -------------------------------------------------------------------------------------------------

# Each line names a message and lists its fields, which are numbered from 1. u32 and u64 are integers, and a range such
# as 1-3 is an enum. A hash, key or cid has 32 bytes, and a signature has 64. A capitalized type is a nested message.
# "?" marks an optional field and "*" a repeated one. All other fields are required, although numbers, text and bytes
# may be zero or empty. "|" starts an alternative, and exactly one alternative must be present.
_LAYOUTS = """
JournalRecord stream:text sequence:u64 previous:hash manifest:text payload:bytes time:u64 link:hash
    correlation:Correlation? cause:EventId?
Correlation subject:1-4 id:hash
EventId stream:text sequence:u64
BlockEvent event:bytes block_time:1-9223372036854775807
StreamPosition stream:text sequence:u64 link:hash
JournalAnchor journal:hash? newest:StreamPosition* before:StreamPosition*

Member key:key role:1-2 first_key:key? name:text
ChainParameters block_interval_millis:u64 voting_period:u64 notice:u64 freeze:u64 horizon:u64 resubmission_pause:u64
    transfer_fee:u64 min_block_interval_millis:u64 memo_byte_fee:u64 new_account_fee:u64 rules_version:u32
    max_block_bytes:u32
Committee members:Member* parameters:ChainParameters?
ChainId network:0-2 generation:u32 kind:1-2 genesis:hash
Anchor height:u64 hash:hash
GenesisPairId network:0-2 generation:u32 alpha:hash delta:hash
GenesisHeader network:0-2 generation:u32 kind:1-2 predecessor:hash? parameters:hash committee:hash state_root:hash
    delta_min_alpha_blocks:u64 anchor:Anchor?
BlockHeader chain:ChainId height:u64 time:u64 previous:hash transaction_root:hash state_root:hash committee:hash
    next_committee:hash proposer:key upgrade:hash? anchor:Anchor? inherited:hash? epoch:u32 ancestor_root:hash

Rationale title:text reason:text
ProposalTerms source_network:0-2 target_network:0-2 target_generation:u32 activation_height:u64 alpha_expected_hash:hash
    alpha_params:cid delta_expected_hash:hash delta_params:cid delta_min_alpha_blocks:u64 min_governor_validators:u32
    min_public_validators:u32 readiness_required:0-1 alpha_header:GenesisHeader delta_header:GenesisHeader
    successor:Committee rationale:Rationale?
BallotCount yes:u32 no:u32 abstain:u32
Proposal id:hash terms:ProposalTerms proposer:key sequence:u64 created_at_height:u64 voting_ends_height:u64
    governors:BallotCount publics:BallotCount status:1-5
RecordedBallot ballot:1-3 height:u64 transaction:hash
Readiness alpha:hash delta:hash height:u64

Vote type:1-2 height:u64 round:u32 value:hash? validator:key
SignedVote vote:Vote signature:signature
VoteSignature validator:key signature:signature
PolkaCertificate height:u64 round:u32 value:hash signatures:VoteSignature*
CommitCertificate height:u64 round:u32 value:hash signatures:VoteSignature*
RoundProposal height:u64 round:u32 value:hash valid_round_plus_one:u64 proposer:key
SignedProposal proposal:RoundProposal signature:signature polka:PolkaCertificate?
Evidence | first_vote:SignedVote second_vote:SignedVote
    | first_proposal:SignedProposal second_proposal:SignedProposal
    | departed_chain:ChainId departed_vote:SignedVote last_height:u64
    | departed_proposal_chain:ChainId departed_proposal:SignedProposal last_proposal_height:u64
Offence chain:ChainId evidence:Evidence

Application key:key rotates:key? signature:signature name:text
Add application:Application role:1-2 rationale:Rationale?
Remove validator:key rationale:Rationale?
Replace validator:key application:Application rationale:Rationale?
SetRole validator:key role:1-2 rationale:Rationale?
Rotate validator:key application:Application
Leave validator:key
SetParameters before:ChainParameters after:ChainParameters rationale:Rationale?
ValidatorChange | add:Add | remove:Remove | replace:Replace | set_role:SetRole | rotate:Rotate | leave:Leave |
    set_parameters:SetParameters
CommitteeChange header:BlockHeader certificate:CommitCertificate next:Committee

TransferPublic recipient:key amount:u64 memo:bytes nonce:bytes last_valid_height:u64 idempotent:0-1 max_fee:u64
SubmitProposal terms:ProposalTerms
WithdrawProposal proposal:hash
CastVote proposal:hash ballot:1-3
AttestReadiness proposal:hash alpha:hash delta:hash
ProposeChange change:ValidatorChange
VoteOnChange id:hash ballot:1-3
ConfirmSync id:hash block:Anchor
Transaction chain:ChainId sender:key sequence:u64 | transfer_public:TransferPublic | submit_proposal:SubmitProposal |
    withdraw_proposal:WithdrawProposal | cast_vote:CastVote | attest_readiness:AttestReadiness |
    propose_change:ProposeChange | vote_on_change:VoteOnChange | confirm_sync:ConfirmSync
SignedTransaction transaction:Transaction signature:signature

Attestation pair:GenesisPairId governor:key
SignedAttestation attestation:Attestation signature:signature
DoubleAttestation first:SignedAttestation second:SignedAttestation
UpgradeCertificate source:GenesisHeader committee:Committee attestations:SignedAttestation* proposal:hash
    terms:ProposalTerms proposer:key sequence:u64 yes_votes:SignedTransaction* stayers:Committee activation:BlockHeader
    commit:CommitCertificate changes:CommitteeChange*

governor.proposal-recorded.1 chain:hash proposal:Proposal
governor.vote-recorded.1 chain:hash proposal:hash voter:key role:1-2 cast:RecordedBallot
governor.readiness-recorded.1 chain:hash proposal:hash voter:key readiness:Readiness
governor.tally-recorded.1 chain:hash proposal:hash height:u64 governors:BallotCount publics:BallotCount
governor.status-recorded.1 chain:hash proposal:hash height:u64 status:1-5
governor.parameters-pinned.1 chain:hash cid:cid size:u64
governor.genesis-rebuilt.1 chain:hash proposal:hash alpha:hash delta:hash matches:0-1
governor.vote-cast.1 chain:hash proposal:hash ballot:1-3
governor.vote-cast.2 chain:hash proposal:hash ballot:1-3 voter:key
governor.vote-abandoned.1 chain:hash proposal:hash ballot:1-3 reason:text
governor.yes-dismissed.1 chain:hash proposal:hash
governor.readiness-attested.1 chain:hash proposal:hash alpha:hash delta:hash
governor.readiness-attested.2 chain:hash proposal:hash alpha:hash delta:hash voter:key

Rule name:text need:u64 have:u64 ok:0-1
Decision committee:u32 committed:u32 rules:Rule*
ratifier.proposal-approved.2 chain:hash proposal:hash height:u64 block:hash governors:BallotCount publics:BallotCount
    stayers:Committee decision:Decision?
ratifier.proposal-closed.2 chain:hash proposal:hash height:u64 block:hash governors:BallotCount publics:BallotCount
    status:1-5 decision:Decision?

validators.change-requested.1 chain:hash sender:key change:ValidatorChange height:u64
validators.request-abandoned.1 chain:hash change:ValidatorChange reason:text
validators.ballot-cast.1 chain:hash id:hash voter:key ballot:1-3
validators.ballot-abandoned.1 chain:hash id:hash reason:text
validators.change-proposed.1 chain:hash id:hash height:u64 proposer:key change:ValidatorChange
validators.ballot-counted.1 chain:hash id:hash height:u64 voter:key ballot:1-3
validators.sync-confirmed.1 chain:hash id:hash height:u64 block:Anchor
validators.change-scheduled.1 chain:hash id:hash height:u64 effective_height:u64
validators.change-closed.1 chain:hash id:hash height:u64 status:1-7
validators.change-effective.1 chain:hash id:hash height:u64 change:ValidatorChange members:u64
validators.delta-followed.1 chain:hash id:hash closing_height:u64

genesis.imported.1 pair:GenesisPairId
genesis.accepted.1 pair:GenesisPairId pinned:u32 attestations:SignedAttestation*
genesis.attested.1 pair:GenesisPairId attestation:SignedAttestation
genesis.attested-twice.1 evidence:DoubleAttestation
genesis.cache-quarantined.1 pair:GenesisPairId reason:text

evidence.found.1 chain:ChainId evidence:Evidence

node.info.admin-request.1 caller:text machine:text operation:text detail:text proposal:hash?
node.info.admin-outcome.1 caller:text machine:text operation:text detail:text proposal:hash? outcome:text result:hash?
    skipped:u64
node.journal-began.1 before:StreamPosition*
node.info.restored.1 occurred_millis:u64 backup:text backup_millis:u64 kept:StreamPosition* replaced:StreamPosition*
node.info.anchor-accepted.1 occurred_millis:u64 kept:StreamPosition* replaced:StreamPosition*
node.info.recovered.1 occurred_millis:u64 kind:text epoch:u64 reason:text
node.info.moved.1 occurred_millis:u64 kind:text machine:text
node.info.release-changed.1 previous:text current:text
node.started.1 build:text version:text configuration:hash last_end:text recovered:text* changed_settings:text*
node.stopped.1 exit_code:u32 reason:text
node.sign-state-created.1 chain:ChainId key:key
node.sign-state-raised.1 chain:ChainId key:key height:u64
node.sign-state-ended.1 chain:ChainId key:key last_height:u64
node.accounts-inherited.1 pair:GenesisPairId kind:1-2 root:hash proof:1-2 proven_on:hash height:u64 block:hash
node.info.heights-missed.1 chain:ChainId validator:key first_height:u64 last_height:u64 missed:u64
    first_block_millis:u64 last_block_millis:u64 cause:text detail:text
node.info.validator-absent.1 chain:ChainId validator:key first_height:u64 last_height:u64 missed:u64
    first_block_millis:u64 last_block_millis:u64
node.seat-taken.1 machine:text epoch:u64 reason:text
node.seat-lost.1 machine:text epoch:u64 reason:text
node.condition-started.1 code:text subject:text since_millis:u64 sentence:text validators:key* height:u64? skipped:u32
node.condition-changed.1 code:text subject:text sentence:text validators:key*
node.condition-ended.1 code:text subject:text lasted_millis:u64?

Obstacle kind:1-11 subject:text found:text expected:text
succession.preflighted.1 proposal:hash source:GenesisPairId target:GenesisPairId activation_height:u64
succession.activated.1 proposal:hash source:GenesisPairId height:u64 block:hash certificate:UpgradeCertificate
    chosen:0-1
succession.alpha-genesis-verified.1 proposal:hash alpha:hash
succession.alpha-started.1 proposal:hash target:GenesisPairId
succession.alpha-stable.1 proposal:hash height:u64 head:hash
succession.delta-genesis-verified.1 proposal:hash delta:hash
succession.delta-started.1 proposal:hash target:GenesisPairId
succession.completed.1 proposal:hash height:u64 block:hash
succession.source-closed.1 proposal:hash height:u64 block:hash
succession.blocked.1 proposal:hash source:GenesisPairId target:GenesisPairId activation_height:u64 obstacle:Obstacle
succession.resumed.1 proposal:hash obstacle:Obstacle occasion:1-3
succession.dropped.1 proposal:hash
succession.handed-over.1 proposal:hash target:GenesisPairId
"""
_LENGTHS = {"hash": 32, "key": 32, "cid": 32, "signature": 64}
_GREATEST = {"u32": (1 << 31) - 1, "u64": (1 << 63) - 1}


class Field(NamedTuple):
    """One field of a layout. `part` is the number of its alternative, or 0 if it belongs to none."""

    name: str
    type: str
    mark: str
    part: int
    wire: int
    least: int
    greatest: int


def _field(text: str, part: int) -> Field:
    name, kind = text.split(":")
    mark = kind[-1] if kind[-1] in "?*" else ""
    kind = kind.rstrip("?*")
    if kind in _GREATEST:
        return Field(name, kind, mark, part, 0, 0, _GREATEST[kind])
    if kind[0].isdigit():
        least, greatest = kind.split("-")
        return Field(name, kind, mark, part, 0, int(least), int(greatest))
    return Field(name, kind, mark, part, 2, 0, 0)


def _layouts() -> dict[str, list[Field]]:
    layouts = {}
    for line in filter(None, _LAYOUTS.replace("\n    ", " ").splitlines()):
        name, _, fields = line.partition(" ")
        layouts[name] = [_field(text, part) for part, texts in enumerate(fields.split("|")) for text in texts.split()]
    return layouts


LAYOUTS = _layouts()

_FROM_BLOCK = re.compile(
    r"(governor\..*-recorded|ratifier\..*|node\.accounts-inherited|succession\.(alpha-stable|completed|source-closed)"
    r"|validators\.(change-(proposed|scheduled|closed|effective)|ballot-counted|sync-confirmed|delta-followed))\.\d"
)
# The manifests whose payload is a BlockEvent, each with the manifest of the event inside.
DATED = {f"{name[:-1]}{int(name[-1]) + 1}": name for name in LAYOUTS if _FROM_BLOCK.fullmatch(name)}


class Value(dict[str, Any]):
    """A decoded message: its fields by name, and its encoding in `raw`."""

    raw = b""


def shortest_varint(data: bytes, at: int) -> tuple[int, int]:
    if at < len(data) and data[at] < 128:
        return data[at], at + 1
    value, end = varint(data, at)
    if end - at > 1 and data[end - 1] == 0:
        raise Malformed("a varint is not in its shortest form")
    return value, end


def decode(layout: str, data: bytes) -> Value:
    """Decodes a value. Raises Malformed if the bytes are not a canonical encoding."""
    if layout in DATED:
        return decode(DATED[layout], decode("BlockEvent", data)["event"])
    fields = LAYOUTS[layout]
    value, at, last = Value(), 0, 0
    value.raw = data
    while at < len(data):
        tag, at = shortest_varint(data, at)
        number = tag >> 3
        if not 0 < number <= len(fields) or tag & 7 != fields[number - 1].wire:
            raise Malformed(f"{layout} has no field {number} of wire type {tag & 7}")
        spec = fields[number - 1]
        if number < last or (number == last and spec.mark != "*"):
            raise Malformed(f"field {spec.name} of {layout} is out of order")
        last = number
        if spec.wire == 0:
            one, at = shortest_varint(data, at)
            if not max(1, spec.least) <= one <= spec.greatest:
                raise Malformed(f"{spec.name} of {layout} has the invalid value {one}")
        else:
            length, at = shortest_varint(data, at)
            if at + length > len(data):
                raise Malformed(f"{spec.name} of {layout} is cut off")
            one, at = element(spec, layout, data[at : at + length]), at + length
        if spec.mark == "*":
            value.setdefault(spec.name, []).append(one)
        else:
            value[spec.name] = one
    return complete(value, layout, fields)


def element(spec: Field, layout: str, data: bytes) -> Any:
    """Decodes a length-delimited field."""
    if spec.type in _LENGTHS:
        if len(data) != _LENGTHS[spec.type]:
            raise Malformed(f"{spec.name} of {layout} has {len(data)} bytes, expected {_LENGTHS[spec.type]}")
        return data
    if spec.type[0].isupper():
        return decode(spec.type, data)
    if not data and spec.mark != "*":
        raise Malformed(f"{spec.name} of {layout} is empty and must be omitted")
    if spec.type == "bytes":
        return data
    try:
        return data.decode()
    except UnicodeDecodeError as error:
        raise Malformed(f"{spec.name} of {layout} is not UTF-8") from error


def complete(value: Value, layout: str, fields: list[Field]) -> Value:
    """Fills in defaults for absent fields. Raises Malformed if a required field is missing."""
    if len(value) == len(fields):
        return value
    parts = {spec.part for spec in fields if spec.name in value and spec.part}
    if fields and fields[-1].part and len(parts) != 1:
        raise Malformed(f"{layout} has {len(parts)} of its alternatives, expected one")
    for spec in fields:
        if spec.name in value or spec.part and spec.part not in parts:
            continue
        if spec.mark == "*":
            value[spec.name] = []
        elif spec.mark == "?":
            value[spec.name] = None
        elif spec.wire == 0 and not spec.least:
            value[spec.name] = 0
        elif spec.type in ("text", "bytes"):
            value[spec.name] = "" if spec.type == "text" else b""
        else:
            raise Malformed(f"{layout} lacks the required field {spec.name}")
    return value


def tagged(tag: str, *parts: bytes) -> bytes:
    """Returns the SHA-256 hash of a tag and parts, each prefixed with its length."""
    hashed = hashlib.sha256(bytes([len(tag)]) + tag.encode())
    for part in parts:
        hashed.update(struct.pack(">Q", len(part)) + part)
    return hashed.digest()


# --- Ed25519 (RFC 8032), with the cofactor ----------------------------------------------------------------------------

_P = 2**255 - 19
_ORDER = 2**252 + 27742317777372353535851937790883648493
_D = -121665 * pow(121666, _P - 2, _P) % _P
_ROOT_OF_MINUS_1 = pow(2, (_P - 1) // 4, _P)
_NEUTRAL = (0, 1, 1, 0)
Point = tuple[int, int, int, int]


def _add(p: Point, q: Point) -> Point:
    """Adds two points in extended coordinates (x, y, z, t) with x*y = z*t."""
    a, b = (p[1] - p[0]) * (q[1] - q[0]) % _P, (p[1] + p[0]) * (q[1] + q[0]) % _P
    c, d = 2 * p[3] * q[3] * _D % _P, 2 * p[2] * q[2] % _P
    e, f, g, h = b - a, d - c, d + c, b + a
    return e * f % _P, g * h % _P, f * g % _P, e * h % _P


def _multiply(scalars: list[int], points: list[Point]) -> Point:
    """Multiplies each of two points by its scalar and returns the sum."""
    table = [_NEUTRAL, points[0], points[1], _add(points[0], points[1])]
    result = _NEUTRAL
    for bit in range(max(scalar.bit_length() for scalar in scalars) - 1, -1, -1):
        result = _add(result, result)
        chosen = (scalars[0] >> bit & 1) | (scalars[1] >> bit & 1) << 1
        if chosen:
            result = _add(result, table[chosen])
    return result


def _is_neutral(p: Point) -> bool:
    return p[0] % _P == 0 and (p[1] - p[2]) % _P == 0


def _times_8(p: Point) -> Point:
    for _ in range(3):
        p = _add(p, p)
    return p


def point(encoded: bytes) -> Point | None:
    """Decodes a point from 32 bytes. Returns None if they are not a canonical encoding."""
    y = int.from_bytes(encoded, "little")
    sign, y = y >> 255, y & (1 << 255) - 1
    if y >= _P:
        return None
    square = (y * y - 1) * pow(_D * y * y + 1, _P - 2, _P) % _P
    x = pow(square, (_P + 3) // 8, _P)
    if (x * x - square) % _P:
        x = x * _ROOT_OF_MINUS_1 % _P
    if (x * x - square) % _P or (x == 0 and sign):
        return None
    if x & 1 != sign:
        x = _P - x
    return x, y, 1, x * y % _P


_BASE = point((4 * pow(5, _P - 2, _P) % _P).to_bytes(32, "little"))


def is_valid_key(key: bytes) -> bool:
    """Returns whether a key may join a committee: it must be a non-neutral point of the prime-order subgroup."""
    decoded = point(key)
    return decoded is not None and not _is_neutral(decoded) and _is_neutral(_multiply([_ORDER, 0], [decoded, _NEUTRAL]))


def verifies(key: bytes, message: bytes, signature: bytes) -> bool:
    """Checks 8sB = 8R + 8kA. Encodings must be canonical, s below the group order, and the key not of small order."""
    a, r, s = point(key), point(signature[:32]), int.from_bytes(signature[32:], "little")
    if a is None or r is None or s >= _ORDER or _is_neutral(_times_8(a)) or _BASE is None:
        return False
    k = int.from_bytes(hashlib.sha512(signature[:32] + key + message).digest(), "little") % _ORDER
    difference = _add(_multiply([s, _ORDER - k], [_BASE, a]), (_P - r[0], r[1], r[2], _P - r[3]))
    return _is_neutral(_times_8(difference))


# --- the certificate of an upgrade ------------------------------------------------------------------------------------

GOVERNOR, PUBLIC = 1, 2
ALPHA, DELTA = 1, 2
YES, PRECOMMIT = 1, 2
MAX_ALPHA_BLOCKS_BEFORE_DELTA = 1_000_000


def _number(field: int, value: int) -> bytes:
    """Encodes a varint field canonically, which omits a zero."""
    return _varint(field << 3) + _varint(value) if value else b""


def _bytes(field: int, value: bytes) -> bytes:
    return _varint(field << 3 | 2) + _varint(len(value)) + value


def _varint(value: int) -> bytes:
    out = bytearray()
    while value > 127:
        out.append(value & 127 | 128)
        value >>= 7
    return bytes(out) + bytes([value])


def chain_id(network: int, generation: int, kind: int, genesis: bytes) -> bytes:
    return _number(1, network) + _number(2, generation) + _number(3, kind) + _bytes(4, genesis)


def signed(purpose: str, chain: bytes, content: bytes, key: bytes, signature: bytes) -> bool:
    """Returns whether the signature is valid for this key, content, purpose and chain."""
    message = _bytes(1, f"adn/sign/{purpose}".encode()) + _bytes(2, chain) + _bytes(3, content)
    return verifies(key, message, signature)


def require(holds: bool, sentence: str) -> None:
    if not holds:
        raise Malformed(sentence)


def keys_of(committee: Value, role: int = 0) -> list[bytes]:
    return [member["key"] for member in committee["members"] if role in (0, member["role"])]


def committee_hash(committee: Value) -> bytes:
    return tagged("adn/committee", committee.raw)


def satisfies_67_percent(yes: int, total: int) -> bool:
    return total >= 1 and 100 * yes >= 67 * total


def check_certificate(certificate: Value, genesis: Value) -> None:
    """Verifies an upgrade certificate, trusting only the hash of the source chain's Alpha genesis."""
    source, founders = certificate["source"], certificate["committee"]
    genesis_hash = tagged("adn/genesis-header", source.raw)
    chain = chain_id(source["network"], source["generation"], source["kind"], genesis_hash)
    require(genesis_hash == genesis["alpha"], "the certificate is for a different source chain")
    require(source["kind"] == ALPHA, "the source is not an Alpha chain")
    require(committee_hash(founders) == source["committee"], "the committee does not match the source genesis")
    check_attestations(certificate, genesis, chain)
    committee = check_changes(certificate, chain)
    by = _bytes(1, certificate["proposer"]) + _number(2, certificate["sequence"])
    identity = tagged("adn/proposal", chain, certificate["terms"].raw, by)
    require(identity == certificate["proposal"], "the proposal's id does not match its terms")
    require(certificate["proposer"] in keys_of(committee), "the proposer is not a committee member")
    check_terms(certificate["terms"], source, genesis_hash)
    yes = check_votes(certificate, committee, chain)
    check_approval(certificate["terms"], committee, yes)
    check_activation(certificate, committee, chain)


def check_attestations(certificate: Value, genesis: Value, chain: bytes) -> None:
    governors = keys_of(certificate["committee"], GOVERNOR)
    signers = [one["attestation"]["governor"] for one in certificate["attestations"]]
    require(signers == sorted(set(signers)), "attestations are not sorted by key, or repeat a key")
    for one in certificate["attestations"]:
        attestation = one["attestation"]
        require(attestation["governor"] in governors, "an attestation is not from a governor")
        genuine = signed("attestation", chain, attestation.raw, attestation["governor"], one["signature"])
        require(attestation["pair"].raw == genesis.raw, "an attestation is for a different genesis")
        require(genuine, "an attestation has an invalid signature")
    require(satisfies_67_percent(len(signers), len(governors)), "too few governors attested the source")


def check_changes(certificate: Value, chain: bytes) -> Value:
    """Follows the validator changes from the genesis committee, and returns the committee that voted."""
    committee, height = certificate["committee"], 0
    for epoch, change in enumerate(certificate["changes"]):
        block = change["header"]
        name = f"the validator change in block {block['height']}"
        require(block["chain"].raw == chain, f"{name} is from a different chain")
        require(height < block["height"] < certificate["terms"]["activation_height"], f"{name} is out of order")
        require(block["epoch"] == epoch, f"{name} has the wrong epoch")
        require(block["upgrade"] is None, f"{name} is an upgrade")
        require(block["committee"] == committee_hash(committee), f"{name} starts from a different committee")
        require(block["next_committee"] == committee_hash(change["next"]), f"{name} names a different next committee")
        check_commit(name, block, change["certificate"], committee, chain)
        committee, height = change["next"], block["height"]
    return committee


def check_terms(terms: Value, source: Value, genesis_hash: bytes) -> None:
    """Checks that the proposal's target is allowed, and that both target genesis headers match its terms."""
    network, target = source["network"], terms["target_network"]
    lower = target < network and terms["target_generation"] == 0
    again = target == network != 0 and terms["target_generation"] == source["generation"] + 1
    require(terms["source_network"] == network and (lower or again), "the upgrade's target is not allowed")
    require(terms["delta_min_alpha_blocks"] <= MAX_ALPHA_BLOCKS_BEFORE_DELTA, "Delta's start height is too high")
    require(terms["min_governor_validators"] >= 1, "the terms must require at least one governor")
    require(all(map(is_valid_key, keys_of(terms["successor"]))), "the target committee has an invalid key")
    require(terms["successor"]["parameters"] is None, "the target committee has voted parameters")
    for kind, name in ((ALPHA, "alpha"), (DELTA, "delta")):
        header = terms[f"{name}_header"]
        expected = {
            "kind": kind,
            "network": target,
            "generation": terms["target_generation"],
            "predecessor": genesis_hash,
            "parameters": terms[f"{name}_params"],
            "committee": committee_hash(terms["successor"]),
            "delta_min_alpha_blocks": terms["delta_min_alpha_blocks"],
        }
        for field_name, value in expected.items():
            require(header[field_name] == value, f"the target {name} genesis has the wrong {field_name}")
        require(tagged("adn/genesis-header", header.raw) == terms[f"{name}_expected_hash"], f"wrong {name} hash")
    anchor = terms["delta_header"]["anchor"]
    anchored = anchor is not None and (anchor["height"], anchor["hash"]) == (0, terms["alpha_expected_hash"])
    require(anchored, "the target Delta genesis is not anchored at the target Alpha genesis")
    inherited = tagged("adn/inherited-state", b"")
    inherits = {terms[f"{name}_header"]["state_root"] == inherited for name in ("alpha", "delta")}
    require(len(inherits) == 1, "only one of the two target chains inherits its accounts")


def check_votes(certificate: Value, committee: Value, chain: bytes) -> list[bytes]:
    """Checks the Yes votes and returns the voters' keys. All other members must be listed as remaining."""
    yes = [vote["transaction"]["sender"] for vote in certificate["yes_votes"]]
    members = committee["members"]
    require(yes == sorted(set(yes)), "Yes votes are not sorted by key, or repeat a key")
    require(set(yes) <= {member["key"] for member in members}, "a Yes vote is from a non-member")
    for vote in certificate["yes_votes"]:
        transaction = vote["transaction"]
        ballot = transaction.get("cast_vote")
        require(ballot is not None and ballot["ballot"] == YES, "a listed vote is not a Yes vote")
        require(ballot["proposal"] == certificate["proposal"], "a Yes vote is for a different proposal")
        require(transaction["chain"].raw == chain, "a Yes vote is for a different chain")
        genuine = signed("transaction", chain, transaction.raw, transaction["sender"], vote["signature"])
        require(genuine, "a Yes vote has an invalid signature")
    others = b"".join(_bytes(1, member.raw) for member in members if member["key"] not in yes)
    if others and committee["parameters"] is not None:
        others += _bytes(2, committee["parameters"].raw)
    require(certificate["stayers"].raw == others, "the remaining validators do not match the Yes votes")
    return yes


def check_approval(terms: Value, committee: Value, yes: list[bytes]) -> None:
    """Checks the approval rules, assuming that every Yes voter was ready. The activation block proves that part."""
    successor = terms["successor"]
    governors, new_governors = keys_of(committee, GOVERNOR), keys_of(successor, GOVERNOR)
    committed = set(yes) & set(keys_of(successor))
    committed_governors = len(committed.intersection(governors))
    enough = satisfies_67_percent(len(set(yes).intersection(governors)), len(governors))
    require(enough, "too few governors voted Yes")
    require(committed_governors >= max(1, terms["min_governor_validators"]), "too few committed governors")
    publics = len(committed) - committed_governors
    require(publics >= terms["min_public_validators"], "too few committed public validators")
    require(3 * len(committed) > 2 * len(keys_of(successor)), "too few of the target committee voted Yes")
    enough = satisfies_67_percent(len(committed.intersection(new_governors)), len(new_governors))
    require(enough, "too few governors of the target committee voted Yes")


def check_activation(certificate: Value, committee: Value, chain: bytes) -> None:
    """Checks that the activation block names the proposal and the remaining validators, and that a quorum signed it."""
    block = certificate["activation"]
    require(block["chain"].raw == chain, "the activation block is from a different chain")
    require(block["height"] == certificate["terms"]["activation_height"], "the activation block's height is wrong")
    require(block["upgrade"] == certificate["proposal"], "the activation block names a different upgrade")
    require(block["committee"] == committee_hash(committee), "the activation block's committee is wrong")
    require(block["next_committee"] == committee_hash(certificate["stayers"]), "the block's next committee is wrong")
    require(block["epoch"] == len(certificate["changes"]), "the activation block's epoch is wrong")
    require(block["inherited"] is None, "the activation block names inherited accounts, as only block 1 may")
    require(block["proposer"] in keys_of(committee), "the activation block's proposer is not a committee member")
    check_commit("the activation block", block, certificate["commit"], committee, chain)


def check_commit(name: str, block: Value, commit: Value, committee: Value, chain: bytes) -> None:
    """Checks that more than two thirds of the committee precommitted the block, which errors call `name`."""
    members = keys_of(committee)
    named = (commit["height"], commit["value"]) == (block["height"], tagged("adn/block-header", block.raw))
    require(named, "the commit certificate is for a different block")
    signers = [one["validator"] for one in commit["signatures"]]
    require(signers == sorted(set(signers)) and set(signers) <= set(members), "signers are unsorted or not members")
    require(3 * len(signers) > 2 * len(members), f"{name} has too few signatures")
    start = _number(1, PRECOMMIT) + _number(2, commit["height"]) + _number(3, commit["round"])
    start += _bytes(4, commit["value"])
    for one in commit["signatures"]:
        genuine = signed("precommit", chain, start + _bytes(5, one["validator"]), one["validator"], one["signature"])
        require(genuine, f"{name} has an invalid signature")


# --- the journal ------------------------------------------------------------------------------------------------------

STREAM_NAME = re.compile(r"[a-z0-9._-]{1,100}")
MAX_PAYLOAD = 16 * 1024 * 1024
SERIALIZER, RECORD_VERSION = 7301, b"r1"


EARLIER = "earlier."  # readers put this before the streams of the journal that a handover to mainnet has archived


class JournalCheck:
    """Verifies every stream record by record. It keeps only the last hash link of each stream in memory."""

    def __init__(self, report: Report, checkpoints: Iterable[Checkpoint], anchor: Iterable[Value] = ()) -> None:
        self.report = report
        self.checkpoints = {checkpoint.stream: checkpoint for checkpoint in checkpoints}
        self.twins = {EARLIER + name: Checkpoint(one.origin, one.size, one.root) for name, one in self.checkpoints.items()}
        self.anchored = {position["stream"]: position for position in anchor}
        self.before: dict[str, Value] = {}
        self.last: dict[str, tuple[int, bytes | None]] = {}
        self.accepted: set[bytes] = set()
        self.inherited: dict[tuple[bytes, int], bytes] = {}
        self.activated: list[tuple[str, int, bytes]] = []

    def record(self, stream: str, sequence: int, record: Value | None) -> None:
        """Checks the next record of a stream. None stands for an unreadable record that was already reported."""
        report = self.report
        report.events += 1
        report.streams.add(stream)
        last, link = self.last.get(stream, (0, bytes(32)))
        self.last[stream] = (sequence, record["link"] if record else None)
        if record is None:
            return
        if sequence != last + 1:
            report.event("wrong", stream, sequence, f"the sequence number should be {last + 1}")
        elif link is not None and record["previous"] != link:
            report.event("wrong", stream, sequence, "does not link to the previous record")
        if (record["stream"], record["sequence"]) != (stream.removeprefix(EARLIER), sequence) or not STREAM_NAME.fullmatch(stream):
            report.event("wrong", stream, sequence, f"the record claims to be {record['stream']} {record['sequence']}")
        if link_of(record) != record["link"]:
            report.event("wrong", stream, sequence, "the hash link does not match the record's contents")
        self._compare(stream, sequence, record["link"])
        self._payload(stream, sequence, record)

    def _compare(self, stream: str, sequence: int, link: bytes) -> None:
        known = self.anchored.get(stream)
        if known and known["sequence"] == sequence and known["link"] != link:
            self.report.event("rewritten", stream, sequence, "the hash link differs from the anchor file")
        kept = self.checkpoints.get(stream) or self.twins.get(stream)
        if kept and kept.seen < kept.size:
            kept.matches = kept.take(link)

    def _payload(self, stream: str, sequence: int, record: Value) -> None:
        manifest = DATED.get(record["manifest"], record["manifest"])
        if manifest not in LAYOUTS or "." not in manifest:
            kind = "unchecked" if stream.removeprefix(EARLIER) in ("node", "audit") and manifest.startswith("node.info.") else "unknown"
            self.report.event(kind, stream, sequence, f"this verifier does not know the event type {manifest!r}")
            return
        try:
            require(len(record["payload"]) <= MAX_PAYLOAD, f"the payload is too large: {len(record['payload'])} bytes")
            event = decode(record["manifest"], record["payload"])
            is_audit = stream.removeprefix(EARLIER) == "audit"
            require(not is_audit or manifest.startswith("node.info.admin-"), "the audit holds only admin events")
            if (stream, sequence, manifest) == ("node", 1, "node.journal-began.1"):
                self.before = {EARLIER + position["stream"]: position for position in event["before"]}
            if manifest in ("genesis.imported.1", "genesis.accepted.1"):
                self.accepted.add(event["pair"].raw)
            if manifest == "node.accounts-inherited.1":
                root = self.inherited.setdefault((event["pair"].raw, event["kind"]), event["root"])
                require(root == event["root"], "the chain has inherited two different accounts trees")
            if manifest == "succession.activated.1":
                self.activated.append((stream, sequence, event["source"].raw))
                self.accepted.add(successor(event["certificate"]["terms"]))
                check_activated(event)
        except Malformed as malformed:
            self.report.event("wrong", stream, sequence, str(malformed))

    def end(self) -> None:
        """Runs the checks that need the whole journal: missing final records, and upgrades of an unknown genesis."""
        for stream, sequence, source in self.activated:
            if source not in self.accepted:
                self.report.event("wrong", stream, sequence, "the upgrade's source genesis was never accepted")
        earlier = {stream for stream in self.last if stream.startswith(EARLIER)}
        for stream in sorted(earlier | self.before.keys()) if earlier else ():
            end, found = self.before.get(stream), self.last.get(stream, (0, None))
            if end is None or found != (end["sequence"], end["link"]):
                self.report.event("wrong", stream, found[0], "the stream does not end with the record that node 1 names")
        is_earlier = any(twin.first == twin.origin for twin in self.twins.values())
        for stream, kept in (self.twins if is_earlier else self.checkpoints).items():
            if kept.seen < kept.size:
                self.report.event("rolled-back", stream, kept.size, f"is missing; the stream ends at {kept.seen}")
            elif not kept.matches:
                self.report.event("rewritten", stream, kept.size, "the records up to here do not match the checkpoint")
        for stream, known in self.anchored.items():
            last = self.last.get(stream, (0, None))[0]
            if last < known["sequence"]:
                sentence = f"is in the anchor file, but the stream ends at {last}"
                self.report.event("rolled-back", stream, known["sequence"], sentence)


def link_of(record: Value) -> bytes:
    """Computes a record's hash link from its contents."""
    sequence, time = (struct.pack(">Q", record[name]) for name in ("sequence", "time"))
    parts = [record["stream"].encode(), sequence, record["previous"], record["manifest"].encode(), record["payload"]]
    parts.append(time)
    if record["correlation"] is not None or record["cause"] is not None:
        parts += [value.raw if value is not None else b"" for value in (record["correlation"], record["cause"])]
    return tagged("adn/journal", *parts)


def successor(terms: Value) -> bytes:
    """Returns the encoded GenesisPairId of an upgrade's target chains."""
    identity = _number(1, terms["target_network"]) + _number(2, terms["target_generation"])
    return identity + _bytes(3, terms["alpha_expected_hash"]) + _bytes(4, terms["delta_expected_hash"])


def check_activated(event: Value) -> None:
    """Checks that an activation event's certificate is valid and matches the event."""
    certificate = event["certificate"]
    check_certificate(certificate, event["source"])
    block = certificate["activation"]
    same = (event["proposal"], event["height"], event["block"]) == (
        certificate["proposal"],
        block["height"],
        tagged("adn/block-header", block.raw),
    )
    require(same, "the certificate is for another proposal or block")


# --- checkpoints ------------------------------------------------------------------------------------------------------


class Checkpoint:
    """A saved commitment to the first records of a stream: the root of a Merkle tree (RFC 6962) over their links."""

    def __init__(self, origin: str, size: int, root: bytes) -> None:
        self.origin, self.size, self.root = origin, size, root
        self.stream = origin.split("/")[1]
        self.first = ""
        self.seen = 0
        self.matches = True
        self._subtrees: list[bytes] = []

    def take(self, link: bytes) -> bool:
        """Adds the next link. Returns False if the checkpoint's size is reached and the records do not match it."""
        self.first = self.first or f"adn/{self.stream}/{link.hex()}"
        node, count = hashlib.sha256(b"\0" + link).digest(), self.seen
        while count & 1:
            node, count = hashlib.sha256(b"\1" + self._subtrees.pop() + node).digest(), count >> 1
        self._subtrees.append(node)
        self.seen += 1
        return self.seen < self.size or (self.first, self._root()) == (self.origin, self.root)

    def _root(self) -> bytes:
        root = self._subtrees[-1]
        for subtree in reversed(self._subtrees[:-1]):
            root = hashlib.sha256(b"\1" + subtree + root).digest()
        return root


def read_checkpoints(path: Path, key: bytes, report: Report) -> list[Checkpoint]:
    """Reads the output of `adn journal checkpoint`, and verifies that the node's key signed each note."""
    checkpoints = []
    form = r"(adn/\S+)\n(\d+)\n(\S+)\n((?:adn/\S+ \d+ \S+\n)*)\n((?:\u2014 .*\n)+)"
    notes = re.findall(form, path.read_text(encoding="utf-8"))
    for origin, size, root, others, signatures in notes:
        identity = hashlib.sha256(f"{origin}\n".encode() + b"\1" + key).digest()[:4]
        lines = re.findall(rf"\u2014 {re.escape(origin)} (\S+)", signatures)
        signed_by = [line[4:] for line in map(base64.b64decode, lines) if line[:4] == identity]
        if any(verifies(key, f"{origin}\n{size}\n{root}\n{others}".encode(), signature) for signature in signed_by):
            streams = [[origin, size, root], *map(str.split, others.splitlines())]
            checkpoints += [Checkpoint(name, int(count), base64.b64decode(top)) for name, count, top in streams]
        else:
            report.file("damaged", path, 0, f"the checkpoint {origin} is not signed by {key.hex()}")
    if not notes:
        report.file("damaged", path, 0, "the file contains no checkpoint")
    return checkpoints


# --- a home -----------------------------------------------------------------------------------------------------------

MAPPING = 1
FIRST_STREAM = 10
KNOWN_STREAMS = (
    "node", "genesis", "governor", "ratifier", "validators", "succession", "evidence-alpha", "evidence-delta", "audit",
)
ANCHOR_SLOT = 16384


def wire_fields(data: Any) -> dict[int, Any]:
    """Parses any protobuf message into its fields by number. Of a repeated field, only the last value is kept."""
    require(isinstance(data, bytes), "a protobuf message is missing")
    fields: dict[int, Any] = {}
    at = 0
    while at < len(data):
        tag, at = varint(data, at)
        require(tag & 7 in (0, 2), f"unsupported protobuf wire type {tag & 7}")
        fields[tag >> 3], at = chunk(data, at) if tag & 7 else varint(data, at)
    return fields


def read_home(home: Path, report: Report, checkpoints: Iterable[Checkpoint] = ()) -> None:
    """Verifies journal/ and signing/journal.anchor of a home."""
    if (home / "format").is_file() and (home / "format").read_bytes().strip() not in (b"3", b"4", b"5", b"6", b"7", b"8"):
        report.file("unknown", home / "format", 0, "another version of adn wrote this home; this script reads formats 3 to 8")
        return
    check = JournalCheck(report, checkpoints, read_anchor(home / "signing" / "journal.anchor", report))
    directory = home / "journal"
    if (directory / "replacement").exists():
        directory = directory / "replacement"
    files = directory.glob("*")
    if not any(path.name == "CURRENT" or path.suffix in (".log", ".sst", ".ldb") for path in files):
        report.file("unknown", directory, 0, "the directory contains no journal")
        return
    if is_open(directory):
        report.file("unknown", directory, 0, "another program has this database open and may change it")
    keys = Keys()
    streams: dict[int, str] = {}
    try:
        for key, _, value in Store(directory, report).changes():
            number, sequence = keys.take(key, value)
            if sequence:
                streams[number] = take_event(check, keys.names.get(number) or streams.get(number, ""), sequence, value)
    except Damage as damage:
        report.file("damaged", damage.path, damage.offset, damage.sentence)
    if not report.damaged:  # otherwise missing keys would only repeat the damage
        for kind, sentence in keys.problems():
            report.file(kind, directory, 0, sentence)
    read_earlier(home / "archive" / "journal", check)
    check.end()


def read_earlier(directory: Path, check: JournalCheck) -> None:
    """Verifies the journal that a handover has archived, up to the records that the next journal names."""
    if EARLIER + "succession" not in check.before or not (directory / "CURRENT").is_file():
        return
    keys = Keys()
    try:
        for key, _, value in Store(directory, check.report).changes():
            number, sequence = keys.take(key, value)
            stream = EARLIER + keys.names.get(number, "")
            if stream in check.before and 0 < sequence <= check.before[stream]["sequence"]:
                take_event(check, stream, sequence, value)
    except Damage as damage:
        check.report.file("damaged", damage.path, damage.offset, damage.sentence)


def is_open(directory: Path) -> bool:
    """Returns whether a process holds LevelDB's lock on the directory."""
    if os.name != "posix" or not (directory / "LOCK").is_file():
        return False
    import fcntl  # not available on Windows

    with (directory / "LOCK").open("rb") as lock:
        try:
            fcntl.lockf(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except (BlockingIOError, PermissionError):
            return True
    return False


class Keys:
    """Accounts for every key of a journal: the names, counters and records of its streams."""

    def __init__(self) -> None:
        self.names: dict[int, str] = {}
        self.counters: dict[int, int] = {}
        self.last: dict[int, int] = {}
        self.stray: list[bytes] = []

    def take(self, key: bytes, value: bytes | None) -> tuple[int, int]:
        """Takes the next key in order. Returns the stream number and sequence number of a record, or else zeros."""
        number, sequence, mapping, padding = struct.unpack(">iqii", key) if len(key) == 20 else (0, 0, 0, 0)
        of_stream = number >= FIRST_STREAM and (mapping, padding) == (0, 0)
        if of_stream and sequence > 0:
            self.last[number] = sequence
            return number, sequence
        if of_stream and sequence == 0 and value is not None and len(value) == 8:
            self.counters[number] = int.from_bytes(value, "big")
        elif (number, sequence, padding) == (MAPPING, 0, 0) and mapping >= FIRST_STREAM and value is not None:
            self.names[mapping] = value.decode(errors="replace")
        elif len(self.stray) < FINDINGS_OF_A_KIND:
            self.stray.append(key)
        return 0, 0

    def problems(self) -> Iterator[tuple[str, str]]:
        """Yields the kind and description of each problem."""
        for key in self.stray:
            yield "wrong", f"the key {key[:128].hex()} does not hold a stream's name, counter or record"
        numbers: dict[str, int] = {}
        for number, name in self.names.items():
            if not STREAM_NAME.fullmatch(name):
                yield "wrong", f"the id map gives the number {number} to a tag or an invalid name"
            elif numbers.setdefault(name, number) != number:
                yield "wrong", f"the id map gives stream {name!r} two numbers, {numbers[name]} and {number}"
            elif number > FIRST_STREAM and number - 1 not in self.names:
                yield "wrong", f"the id map has no name for stream number {number - 1}"
            elif name not in KNOWN_STREAMS and number not in self.last:
                yield "unknown", f"the id map lists the unknown, empty stream {name!r}"
        for number in sorted({*self.counters, *self.last}):
            counter, last = self.counters.get(number), self.last.get(number, 0)
            if number not in self.names:
                yield "wrong", f"the id map has no name for stream number {number}"
            elif counter != last:
                yield "wrong", f"stream {self.names[number]!r} has the counter {counter}, but ends at {last}"


def take_event(check: JournalCheck, stream: str, sequence: int, value: bytes | None) -> str:
    """Unwraps a record from Akka's envelope and checks it. Returns the name of its stream."""
    try:
        require(value is not None, "the entry was deleted")
        envelope = wire_fields(value)
        stream = stream or str(envelope.get(3, b""), "utf-8", "replace")
        require(not envelope.get(4), "the record is marked as deleted")
        payload = wire_fields(envelope.get(1))
        require(payload.get(1) == SERIALIZER, f"found serializer {payload.get(1)}, expected {SERIALIZER}")
        require(payload.get(3) == RECORD_VERSION, f"unsupported record version {payload.get(3)!r}")
        stored = stream.removeprefix(EARLIER).encode()
        require((envelope.get(2), envelope.get(3)) == (sequence, stored), "the envelope names another event")
        check.record(stream, sequence, decode("JournalRecord", payload.get(2, b"")))
    except Malformed as malformed:
        check.report.event("wrong", stream, sequence, f"unreadable record: {malformed}")
        check.record(stream, sequence, None)
    return stream


def read_anchor(path: Path, report: Report) -> list[Value]:
    """Returns the newest position of each stream according to the anchor file, which is kept outside the journal."""
    try:
        content = newest_slot(path, ANCHOR_SLOT)
        newest: list[Value] = decode("JournalAnchor", content)["newest"]
        return newest
    except FileNotFoundError:
        report.file("unknown", path, 0, "the anchor file is missing, so a rewritten journal cannot be detected")
    except Malformed as malformed:
        report.file("damaged", path, 0, str(malformed))
    except Damage as damage:
        report.file("damaged", damage.path, damage.offset, damage.sentence)
    return []


class Slot(NamedTuple):
    """One of the two halves of a file that is written alternately, so that a crash leaves one of them intact."""

    number: int
    content: bytes
    valid: bool


def newest_slot(path: Path, size: int) -> bytes:
    """Returns the content of the newer slot. A torn slot is ignored, and a corrupted one raises Damage."""
    data = path.read_bytes()
    if len(data) != 2 * size:
        raise Damage(path, len(data), f"the file has {len(data)} bytes, expected {2 * size}")
    slots = [read_slot(path, data[at : at + size], at) for at in (0, size)]
    newest = max((slot for slot in slots if slot and slot.valid), default=None)
    if newest is None:
        raise Damage(path, 0, "neither of the file's two slots is valid")
    for at, slot in zip((0, size), slots):
        if slot and slot.number > newest.number:
            raise Damage(path, at, f"slot {slot.number} changed after it was written")
    return newest.content


def read_slot(path: Path, slot: bytes, at: int) -> Slot | None:
    """Parses a slot. Returns None for a torn write. Raises Damage if both checksum copies agree but are wrong."""
    checksum, number, length = struct.unpack_from(">IQI", slot)
    room = len(slot) - 20
    if length <= room:
        actual = crc32c(slot[4 : 16 + length])
        if actual == checksum:
            return Slot(number, slot[16 : 16 + length], True)
        if slot[16 + length : 20 + length] == struct.pack(">I", actual):
            return Slot(number, b"", False)
    lengths = [length] + [length ^ 1 << bit for bit in range(32)]
    if any(slot[:16]) and any(slot[16 + tried : 20 + tried] == slot[:4] for tried in lengths if tried <= room):
        raise Damage(path, at, f"slot {number} changed after it was written")
    return None


# --- an export --------------------------------------------------------------------------------------------------------

SUBJECTS = {"proposal": 1, "upgrade": 2, "join": 3, "change": 4}
LONGEST_LINE = 2 * MAX_PAYLOAD + 1024


def read_export(lines: BinaryIO, path: Path, report: Report, checkpoints: Iterable[Checkpoint] = ()) -> None:
    """Verifies the lines of `adn journal export`, one at a time."""
    check = JournalCheck(report, checkpoints)
    offset = 0
    for line in iter(lambda: lines.readline(LONGEST_LINE), b""):
        try:
            fields = json.loads(line)
            record = exported(fields)
        except (ValueError, KeyError, TypeError, AttributeError, Malformed) as error:
            if line.strip():
                report.damaged.discard(path)
                report.file("damaged", path, offset, f"unreadable record: {error!r}")
        else:
            check.record(fields["stream"], record["sequence"], record)
        offset += len(line)
    check.end()
    if not report.events:
        report.file("unknown", path, 0, "the export contains no records")


def exported(line: dict[str, str]) -> Value:
    """Converts a line of an export to canonical bytes and decodes the record from them."""
    return decode(
        "JournalRecord",
        _bytes(1, line["stream"].removeprefix(EARLIER).encode())
        + _number(2, int(line["sequence"]))
        + _bytes(3, bytes.fromhex(line["previous"]))
        + _bytes(4, line["manifest"].encode())
        + (_bytes(5, bytes.fromhex(line["payload"])) if line["payload"] else b"")
        + _number(6, int(line["time_millis"]))
        + _bytes(7, bytes.fromhex(line["link"]))
        + (_bytes(8, correlation(line["correlation"])) if "correlation" in line else b"")
        + (_bytes(9, cause(line["cause"].removeprefix(EARLIER))) if "cause" in line else b""),
    )


def correlation(text: str) -> bytes:
    subject, _, identity = text.partition(" ")
    return _number(1, SUBJECTS[subject]) + _bytes(2, bytes.fromhex(identity))


def cause(text: str) -> bytes:
    stream, _, sequence = text.partition(" ")
    return _bytes(1, stream.encode()) + _number(2, int(sequence))


# --- the command ------------------------------------------------------------------------------------------------------


def public_key(text: str) -> bytes:
    """Parses a public key from the command line."""
    if not re.fullmatch("[0-9a-f]{64}", text) or not is_valid_key(bytes.fromhex(text)):
        raise argparse.ArgumentTypeError(f"{text!r} is not a valid public key (64 lowercase hexadecimal digits)")
    return bytes.fromhex(text)


def main(arguments: list[str] | None = None) -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("source", help="the home directory of a stopped node, or an export file")
    parser.add_argument("--checkpoint", type=Path, metavar="FILE", help="saved output of `adn journal checkpoint`")
    parser.add_argument("--node-key", type=public_key, metavar="KEY", help="the checkpoint's signing key, in hex")
    options = parser.parse_args(arguments)
    if (options.checkpoint is None) != (options.node_key is None):
        parser.error("--checkpoint and --node-key must be used together")
    report, path = Report(), Path(options.source)
    try:
        checkpoints = read_checkpoints(options.checkpoint, options.node_key, report) if options.checkpoint else []
        if path.is_dir():
            read_home(path, report, checkpoints)
        else:
            with sys.stdin.buffer if options.source == "-" else path.open("rb") as lines:
                read_export(lines, path, report, checkpoints)
    except OSError as error:
        parser.error(f"{error.filename}: {error.strerror}")
    for finding in report.findings:
        print(f"{finding.kind}: {finding.sentence}", file=sys.stderr)
    print(report.as_json())
    return {"ok": 0, "wrong": 3, "unknown": 4}[report.verdict()]


if __name__ == "__main__":
    sys.exit(main())
