package org.alphadelta.cli.backup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.backup.BackupManifest;
import org.alphadelta.cli.Quantities;
import org.alphadelta.core.chain.Address;

/**
 * The summary of a backup that the commands print.
 *
 * @param bytes the total length of the files, uncompressed
 * @param next what the operator must do next, or "" if nothing
 */
record BackupReport(
    String file,
    BackupManifest.Origin origin,
    List<BackupManifest.Chain> chains,
    int files,
    long bytes,
    String next) {

  static BackupReport of(Path file, BackupManifest manifest, String next) {
    return new BackupReport(
        file.toString(),
        manifest.origin(),
        manifest.chains(),
        manifest.files().size(),
        manifest.bytes(),
        next);
  }

  List<String> lines(String headline) {
    List<String> lines = new ArrayList<>(List.of(headline, "made       " + origin.created()));
    lines.add(
        "validator  "
            + origin
                .validator()
                .map(key -> new Address(origin.network(), key.firstKey()).toString())
                .orElse("none"));
    origin.moveTo().ifPresent(ticket -> lines.add("move to    " + ticket));
    chains.forEach(one -> lines.add("chain      " + one.name() + " at height " + one.height()));
    lines.add("content    " + files + " files, " + Quantities.bytes(bytes) + ", no keys");
    if (!next.isEmpty()) {
      lines.add(next);
    }
    return lines;
  }
}
