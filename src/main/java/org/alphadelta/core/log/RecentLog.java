package org.alphadelta.core.log;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/**
 * Keeps the newest lines of the log in two files, so that a dump of a dead node has them. They are
 * never synced. Only one thread may write.
 */
public final class RecentLog extends OutputStream {
  static final int MAX_FILE_BYTES = 1 << 20;

  private final Path file;
  private OutputStream out = nullOutputStream();
  private long room;

  RecentLog(Path file) {
    this.file = file;
  }

  /** Returns the names of both files, the older first. */
  public static List<Path> files(Path newest) {
    return List.of(newest.resolveSibling(newest.getFileName() + ".1"), newest);
  }

  /**
   * Returns the text of both files, or "" if there are none. It follows no link, which could lead
   * to a secret.
   */
  public static String read(Path newest) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (Path part : files(newest)) {
      if (Files.isRegularFile(part, LinkOption.NOFOLLOW_LINKS)) {
        text.writeBytes(Files.readAllBytes(part));
      }
    }
    return text.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b});
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (room <= 0) {
      rotateAndOpen();
    }
    out.write(bytes, offset, length);
    room -= length;
  }

  private void rotateAndOpen() throws IOException {
    close();
    if (file.toFile().length() >= MAX_FILE_BYTES) {
      Files.move(file, files(file).getFirst(), StandardCopyOption.ATOMIC_MOVE);
    }
    out =
        Channels.newOutputStream(
            FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                PosixFilePermissions.asFileAttribute(
                    PosixFilePermissions.fromString("rw-------"))));
    room = MAX_FILE_BYTES - file.toFile().length();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
