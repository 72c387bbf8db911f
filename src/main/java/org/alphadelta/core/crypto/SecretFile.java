package org.alphadelta.core.crypto;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/** Checks that a file with a secret is accessible only to its owner. */
public final class SecretFile {
  private static final Set<PosixFilePermission> OWNER =
      EnumSet.of(
          PosixFilePermission.OWNER_READ,
          PosixFilePermission.OWNER_WRITE,
          PosixFilePermission.OWNER_EXECUTE);

  private SecretFile() {}

  /**
   * Checks that the group and other users have no permissions. File systems without POSIX
   * permissions always pass. The group may read a file of root that this process cannot write,
   * because that is how Kubernetes gives a secret to a pod that does not run as root.
   *
   * @throws KeyFileException if the permissions are too open
   */
  public static void requirePrivate(Path file) throws IOException, KeyFileException {
    if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return;
    }
    Set<PosixFilePermission> rights = Files.getPosixFilePermissions(file);
    Set<PosixFilePermission> allowed = EnumSet.copyOf(OWNER);
    if (!Files.isWritable(file) && Files.getAttribute(file, "unix:uid").equals(0)) {
      allowed.add(PosixFilePermission.GROUP_READ);
    }
    if (!allowed.containsAll(rights)) {
      throw KeyFileException.unusable(
          file,
          "permissions " + PosixFilePermissions.toString(rights),
          "rw------- because the file holds a secret (run chmod 600)");
    }
  }
}
