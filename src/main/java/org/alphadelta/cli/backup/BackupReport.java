package org.alphadelta.cli.backup;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.backup.Backup;
import org.alphadelta.operator.backup.BackupManifest;

/**
 * The summary of a backup that the commands print.
 *
 * @param bytes the total length of the files
 * @param reused what a new backup shares with an earlier one
 * @param next what the operator must do next, or "" if nothing
 */
record BackupReport(
    String directory,
    BackupManifest.Origin origin,
    List<BackupManifest.Chain> chains,
    int files,
    long bytes,
    Optional<Reused> reused,
    String next) {

  record Reused(String from, long bytes) {}

  static BackupReport of(Path directory, BackupManifest manifest, String next) {
    return of(directory, new Backup.Made(manifest, Optional.empty(), 0, List.of()), next);
  }

  static BackupReport of(Path directory, Backup.Made made, String next) {
    return new BackupReport(
        directory.toString(),
        made.manifest().origin(),
        made.manifest().chains(),
        made.manifest().files(),
        made.manifest().bytes(),
        made.earlier().map(earlier -> new Reused(earlier.toString(), made.reusedBytes())),
        next);
  }

  Table toTable(String headline) {
    Optional<Address> validator =
        origin.validator().map(key -> new Address(origin.network(), key.firstKey()));
    Table table =
        new Table()
            .row(headline)
            .row("made", origin.created())
            .row("validator", validator.map(Address::toString).orElse("none"))
            .rowIfPresent("move to", origin.moveTo())
            .rows("chain", Json.mapList(chains, one -> one.name() + " at height " + one.height()))
            .row("content", files + " files, " + Quantities.formatBytes(bytes) + ", no keys")
            .rowIfPresent(
                "reused",
                reused.map(part -> Quantities.formatBytes(part.bytes()) + " from " + part.from()));
    return next.isEmpty() ? table : table.row(next);
  }
}
