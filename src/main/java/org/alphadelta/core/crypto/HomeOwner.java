package org.alphadelta.core.crypto;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ProcessLocal;

/**
 * Keeps root from writing in the home of another user, because the node could not use a file that
 * root has created or replaced. For everybody else the permissions decide, as for a pod that gets
 * another user id. The classes that create, lock and delete files ask this class, so no command has
 * to.
 *
 * <p>The owner is that of the file {@code format}, which adn writes before any data. The directory
 * itself, the configuration and the keys do not tell, because in Kubernetes they belong to root.
 */
public final class HomeOwner {
  /** The owners in whose homes this process is known to do no harm. */
  private static final ProcessLocal<Set<Integer>> ALLOWED_IDS =
      new ProcessLocal<>(ConcurrentSkipListSet::new);

  /** On Linux, this belongs to the user of the process, who may have no name. */
  private static final Path PROCESS = Path.of("/proc/self");

  private static final int ROOT = 0;

  private HomeOwner() {}

  /** Returns false for root, if a path, which need not exist, is in a home of another user. */
  public static boolean mayWrite(Path path) {
    return findRefusal(path).isEmpty();
  }

  /** Fails with exit code 2 unless this user {@linkplain #mayWrite may write} at a path. */
  public static void requireMayWrite(Path path) {
    Optional<String> refusal = findRefusal(path);
    if (refusal.isPresent()) {
      throw OperatorError.usage(refusal.get());
    }
  }

  private static Optional<String> findRefusal(Path path) {
    for (Path at = path.toAbsolutePath().normalize(); at != null; at = at.getParent()) {
      if (Files.isRegularFile(at.resolve("format"))
          && (Files.exists(at.resolve("config")) || Files.exists(at.resolve("signer.conf")))) {
        return findRefusal(at, at.resolve("format"));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> findRefusal(Path home, Path format) {
    try {
      int id = readOwnerId(format);
      if (ALLOWED_IDS.get().contains(id)
          || (Files.exists(PROCESS) && readOwnerId(PROCESS) != ROOT)
          || id == ROOT
          || !wouldGiveFilesToRoot(home)) {
        ALLOWED_IDS.get().add(id);
        return Optional.empty();
      }
      String owner = Files.getOwner(format).getName();
      return Optional.of(
          lenientFormat(
              "%s belongs to the user %s, who could not use files that root writes there. Run the command as %s. Use 'chown -R' only if its node or signer is to run as another user.",
              home, owner, owner));
    } catch (NoSuchFileException deletedMeanwhile) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int readOwnerId(Path path) throws IOException {
    return (Integer) Files.getAttribute(path, "unix:uid");
  }

  /** A network volume may give all files one owner, whoever creates them. */
  private static boolean wouldGiveFilesToRoot(Path home) throws IOException {
    try {
      Path probe = Files.createTempFile(home, ".adn", "");
      try {
        return readOwnerId(probe) == ROOT;
      } finally {
        Files.delete(probe);
      }
    } catch (AccessDeniedException denied) {
      return false;
    }
  }
}
