package org.alphadelta.app;

import java.nio.file.Path;
import java.util.Map;
import org.alphadelta.TestFiles;
import org.alphadelta.core.Hash;

/**
 * The hashes of all files in a home. The lock file and the scratch directory are left out, because
 * any process that opens the home changes them.
 */
public record HomeTree(Map<String, Hash> files) {
  public HomeTree {
    files = Map.copyOf(files);
  }

  public static HomeTree of(Path home) {
    Map<String, Hash> files = TestFiles.contents(home);
    files.keySet().removeIf(name -> name.equals("lock") || name.startsWith("run/"));
    return new HomeTree(files);
  }
}
