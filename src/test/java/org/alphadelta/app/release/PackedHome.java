package org.alphadelta.app.release;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.alphadelta.app.HomeTree;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.operator.access.HomeFiles;

/** A home as text. Each paragraph has a file's path, and then its content in gzip and Base64. */
public final class PackedHome {
  private static final Base64.Encoder LINES = Base64.getMimeEncoder(140, new byte[] {'\n'});

  private PackedHome() {}

  /** Leaves out the locks and LevelDB's diagnostic logs. */
  static String pack(Path home) throws IOException {
    StringJoiner text = new StringJoiner("\n\n", "", "\n");
    for (String name : new TreeSet<>(HomeTree.of(home).files().keySet())) {
      if (Files.isRegularFile(home.resolve(name)) && !name.matches(".*/(LOCK|LOG|LOG\\.old)")) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
          Files.copy(home.resolve(name), out);
        }
        text.add(name + "\n" + LINES.encodeToString(packed.toByteArray()));
      }
    }
    return text.toString();
  }

  public static void unpack(String text, Path home) throws IOException {
    for (String paragraph : text.split("\n\n")) {
      String[] parts = paragraph.split("\n", 2);
      Path file = home.resolve(parts[0]);
      SyncedFiles.createPrivateDirectory(file.getParent());
      byte[] packed = Base64.getMimeDecoder().decode(parts[1]);
      try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
        HomeFiles.createFile(file, in.readAllBytes(), true);
      }
    }
  }
}
