package org.alphadelta.operator.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * Tells a folder from its copies. A file that records a process or a port also records its folder,
 * so that a command in a copy does not act on the original.
 *
 * @param inode the device and inode, which stay if the folder is renamed or mounted elsewhere
 * @param path the real path, because some file systems have no lasting inodes
 */
public record FolderId(Optional<String> inode, String path) {
  /** Returns the identity of the folder that holds a file or another folder. */
  public static FolderId ofParent(Path entry) throws IOException {
    Path folder = entry.resolveSibling(".").toRealPath();
    return new FolderId(
        Optional.ofNullable(Files.readAttributes(folder, BasicFileAttributes.class).fileKey())
            .map(Object::toString),
        folder.toString());
  }

  public boolean isSame(FolderId other) {
    return path.equals(other.path) || (inode.isPresent() && inode.equals(other.inode));
  }
}
