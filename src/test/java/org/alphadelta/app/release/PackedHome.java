package org.alphadelta.app.release;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.storage.disk.FileDisk;

/**
 * Recorded files as text. Each paragraph has a file's path, and then its content in gzip and
 * Base64, or {@code =} and the path of an earlier file with the same content.
 */
public final class PackedHome {
  private static final Path RELEASES = Path.of("src/test/resources/releases");

  private PackedHome() {}

  /** Unpacks what {@code .ci/record_release.py} has recorded under this name. */
  public static void unpackRelease(String name, Path directory) throws IOException {
    unpack(Files.readString(RELEASES.resolve(name + ".txt")), directory);
  }

  /** Returns the names of all such recordings. */
  public static List<String> listReleases() {
    return new FileDisk().list(RELEASES).stream().map(file -> file.replace(".txt", "")).toList();
  }

  public static void unpack(String text, Path home) throws IOException {
    for (String paragraph : text.split("\n\n")) {
      String[] parts = paragraph.split("\n", 2);
      Path file = home.resolve(parts[0]);
      SyncedFiles.createPrivateDirectory(file.getParent());
      if (parts[1].startsWith("=")) {
        Path same = home.resolve(parts[1].substring(1).strip());
        HomeFiles.createFile(file, Files.readAllBytes(same), true);
        continue;
      }
      byte[] packed = Base64.getMimeDecoder().decode(parts[1]);
      try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
        HomeFiles.createFile(file, in.readAllBytes(), true);
      }
    }
  }
}
