package org.alphadelta.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;

/**
 * The hashes of all files in a home. The lock file and the scratch directory are left out, because
 * any process that opens the home changes them.
 */
record HomeTree(Map<String, Hash> files) {
  HomeTree {
    files = Map.copyOf(files);
  }

  static HomeTree of(Path home) {
    Map<String, Hash> files = new TreeMap<>();
    try {
      Files.walkFileTree(
          home,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
              String name = home.relativize(file).toString();
              if (!name.equals("lock") && !name.startsWith("run/")) {
                files.put(name, Sha256.tagged("test/file", Bytes.of(Files.readAllBytes(file))));
              }
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new HomeTree(files);
  }
}
