package org.alphadelta.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A small tmpfs that holds one node's home directory, so that a test can fill up the node's disk.
 * Mounting it requires root.
 */
public final class SmallDisk implements AutoCloseable {
  private static final String SIZE = "256m";
  private static final int CHUNK = 1 << 20;
  private static final long LEFT = 16L * CHUNK;

  private final Path home;
  private final ExitGuard guard;

  private SmallDisk(Path home) {
    this.home = home;
    this.guard =
        new ExitGuard("umount -l " + SystemCommand.quoted(home.toAbsolutePath().toString()));
  }

  /** Mounts a new tmpfs at a stopped node's home directory and moves the node's files onto it. */
  public static SmallDisk mountAt(Path home) {
    Path before = home.resolveSibling(home.getFileName() + ".before");
    run("mv", home, before);
    run("mkdir", home);
    run("mount", "-t", "tmpfs", "-o", "size=" + SIZE + ",mode=700", "tmpfs", home);
    run("cp", "-a", before + "/.", home);
    run("rm", "-rf", before);
    return new SmallDisk(home);
  }

  /** Fills the disk until a node has too little space to run, but enough to shut down cleanly. */
  public void fill() {
    try (var file = Files.newOutputStream(filler())) {
      while (home.toFile().getUsableSpace() > LEFT) {
        file.write(new byte[CHUNK]);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path filler() {
    return home.resolve("filler");
  }

  private static void run(Object... words) {
    SystemCommand.run(List.of(words).stream().map(String::valueOf).toList());
  }

  /** Unmounts the disk and leaves a copy of the home at the same path. */
  @Override
  public void close() {
    run("rm", "-f", filler());
    Path after = home.resolveSibling(home.getFileName() + ".after");
    run("cp", "-a", home, after);
    run("umount", home);
    guard.cancel();
    run("rmdir", home);
    run("mv", after, home);
  }
}
