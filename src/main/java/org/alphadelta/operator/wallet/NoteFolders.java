package org.alphadelta.operator.wallet;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.HomeOwner;
import org.alphadelta.core.crypto.SyncedFiles;

/**
 * The folders in which a user's payment commands note their open attempts. They do not depend on
 * the payer or the node, so that {@code adn tx show} finds them too.
 *
 * @param own the folder in the user's state directory, if the environment names one
 * @param spare for a user without a writable home. Unlike {@code /tmp}, it survives a reboot.
 */
public record NoteFolders(Optional<Path> own, Path spare) {
  /** Follows the XDG Base Directory Specification, which ignores relative paths. */
  public static NoteFolders of(Map<String, String> environment) {
    Optional<Path> state =
        findAbsolute(environment, "XDG_STATE_HOME")
            .or(() -> findAbsolute(environment, "HOME").map(home -> home.resolve(".local/state")));
    return new NoteFolders(
        state.map(directory -> directory.resolve("adn/payments")),
        Path.of("/var/tmp", "adn-payments-" + System.getProperty("user.name")));
  }

  private static Optional<Path> findAbsolute(Map<String, String> environment, String variable) {
    return Optional.ofNullable(environment.get(variable)).map(Path::of).filter(Path::isAbsolute);
  }

  /** Returns the notes in both folders whose names match a glob, sorted by name. */
  List<Path> listNotes(String glob) throws IOException {
    List<Path> notes = new ArrayList<>();
    for (Path folder : Stream.concat(own.stream(), Stream.of(spare)).toList()) {
      if (Files.isDirectory(folder) && (!folder.equals(spare) || isSparePrivate())) {
        try (DirectoryStream<Path> names = Files.newDirectoryStream(folder, glob)) {
          names.forEach(notes::add);
        }
      }
    }
    notes.sort(Comparator.comparing(Path::getFileName));
    return notes;
  }

  /** Returns the folder for a new note, and creates it. Fails with exit code 2 if there is none. */
  Path createFolder() throws IOException {
    if (own.isPresent() && tryCreate(own.get())) {
      return own.get();
    }
    if (tryCreate(spare) && isSparePrivate()) {
      return spare;
    }
    throw OperatorError.usage(
        "Nothing was sent: this command must note its attempt, so that a repeat does not pay twice, but cannot write to "
            + own.map(folder -> folder + " or ").orElse("")
            + spare
            + ". Set XDG_STATE_HOME to a directory of yours, or give --idempotency-key.");
  }

  private static boolean tryCreate(Path folder) {
    try {
      if (!Files.isDirectory(folder)) {
        SyncedFiles.createPrivateDirectory(folder);
      }
    } catch (IOException | OperatorError refusedOrRaced) {
      // Another command may have created it meanwhile.
    }
    return Files.isDirectory(folder) && Files.isWritable(folder) && HomeOwner.mayWrite(folder);
  }

  /** Anybody can create that name, and a forged note could pass an old payment off as a new one. */
  private boolean isSparePrivate() throws IOException {
    PosixFileAttributes found =
        Files.readAttributes(spare, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    boolean mayUseAnyFolder = System.getProperty("user.name").equals("root");
    return found.isDirectory()
        && PosixFilePermissions.toString(found.permissions()).equals("rwx------")
        && Files.isWritable(spare)
        && (!mayUseAnyFolder || found.owner().getName().equals("root"));
  }
}
