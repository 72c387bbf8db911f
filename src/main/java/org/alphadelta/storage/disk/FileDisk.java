package org.alphadelta.storage.disk;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.crypto.HomeOwner;

/** The real disk, through the JDK's file channels. Only a {@link HomeOwner} changes names. */
public final class FileDisk implements Disk {
  /** Entries that ext4, NFS servers, ZFS, btrfs tools and macOS add to a volume. */
  private static final Set<String> FOREIGN =
      Set.of("lost+found", ".snapshot", ".snapshots", ".zfs", ".DS_Store");

  /** Linux gives up on a path after following this many links. */
  private static final int MAX_LINKS = 40;

  /** Up to this length, a buffer that is too large costs less than asking for the file's size. */
  private static final int SMALL_READ_BYTES = 8192;

  private final FileAttribute<?>[] mode;

  /** Takes the attributes of new files. Without any, the umask decides their mode. */
  public FileDisk(FileAttribute<?>... mode) {
    this.mode = mode.clone();
  }

  @Override
  public DiskFile open(Path file) {
    return openChannel("open", file, READ, WRITE);
  }

  DiskFile openToRead(Path file) {
    return openChannel("open", file, READ);
  }

  @Override
  public DiskFile create(Path file) {
    requireOwner(file);
    return openChannel("create", file, READ, WRITE, CREATE_NEW);
  }

  @Override
  public boolean exists(Path path) {
    try (Underway call = Underway.beginDiskCall(path)) {
      return FileStatus.exists(path, LinkOption.NOFOLLOW_LINKS);
    }
  }

  @Override
  public List<String> list(Path directory) {
    return list(directory, name -> true);
  }

  @Override
  public List<String> list(Path directory, Predicate<String> wanted) {
    if (!FileStatus.isDirectory(directory)) {
      return List.of();
    }
    List<String> names = new ArrayList<>();
    try (Underway call = Underway.beginDiskCall(directory);
        DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String name = String.valueOf(entry.getFileName());
        if (wanted.test(name)) {
          names.add(name);
        }
      }
    } catch (NoSuchFileException deletedMeanwhile) {
      return List.of();
    } catch (DirectoryIteratorException e) {
      throw new DiskFailure("list", directory, Objects.requireNonNull(e.getCause()));
    } catch (IOException e) {
      throw new DiskFailure("list", directory, e);
    }
    names.removeAll(FOREIGN);
    Collections.sort(names);
    return List.copyOf(names);
  }

  @Override
  public void mkdirs(Path directory) {
    Deque<Path> missing = new ArrayDeque<>();
    Path at = directory.toAbsolutePath();
    while (at != null && !Files.isDirectory(at)) {
      missing.push(at);
      at = at.getParent();
    }
    for (Path made : missing) {
      requireOwner(made);
      try (Underway call = Underway.beginDiskCall(made)) {
        Files.createDirectory(made);
      } catch (java.nio.file.FileAlreadyExistsException e) {
        if (!Files.isDirectory(made)) {
          throw new DiskFailure("mkdirs", made, e);
        }
      } catch (IOException e) {
        throw new DiskFailure("mkdirs", made, e);
      }
      Path parent = made.getParent();
      if (parent != null) {
        syncDirectory(parent);
      }
    }
  }

  @Override
  public void rename(Path from, Path to) {
    requireOwner(to);
    try (Underway call = Underway.beginDiskCall(to)) {
      if (Files.isSymbolicLink(to)) {
        replaceTarget(from, resolveSymlinks(to));
      } else {
        moveOrOverwrite(from, to);
      }
    } catch (IOException e) {
      throw new DiskFailure("rename to " + to + " from", from, e);
    }
  }

  /** The target of a link may be on another volume, so the content is first copied next to it. */
  private void replaceTarget(Path from, Path target) throws IOException {
    Path beside = target.resolveSibling(target.getFileName() + ".linked.new");
    delete(beside);
    new FileTree(this, from).copyTo(beside);
    moveOrOverwrite(beside, target);
    syncDirectory(AtomicFile.parentOf(target));
    delete(from);
  }

  private void moveOrOverwrite(Path from, Path to) throws IOException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (FileSystemException refused) {
      if (!Files.isRegularFile(to) || !Volumes.hasMountOrSymlink(to)) {
        throw refused;
      }
      try (FileChannel mounted = FileChannel.open(to, WRITE)) {
        mounted.truncate(Files.copy(from, Channels.newOutputStream(mounted)));
        sync(mounted, to);
      }
      delete(from);
    }
  }

  /** Follows a chain of links to its end, which need not exist. */
  private static Path resolveSymlinks(Path link) throws IOException {
    Path at = link.toAbsolutePath();
    for (int links = 0; Files.isSymbolicLink(at); links++) {
      if (links == MAX_LINKS) {
        throw new FileSystemException(link.toString(), null, "too many levels of symbolic links");
      }
      at = at.resolveSibling(Files.readSymbolicLink(at));
    }
    return at;
  }

  @Override
  public void syncDirectory(Path directory) {
    try (Underway call = Underway.beginDiskCall(directory);
        FileChannel channel = FileChannel.open(directory, READ)) {
      channel.force(true);
    } catch (IOException e) {
      throw new DiskFailure("sync directory", directory, e);
    }
  }

  @Override
  public void delete(Path file) {
    requireOwner(file);
    try (Underway call = Underway.beginDiskCall(file)) {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new DiskFailure("delete", file, e);
    }
  }

  /** Reports a failure as that of a sync, whatever the caller is doing, so that none restarts. */
  static void sync(FileChannel channel, Path file) {
    try (Underway call = Underway.beginDiskCall(file)) {
      // force(false) is fdatasync, which also makes a changed file size durable.
      channel.force(false);
    } catch (IOException e) {
      throw new DiskFailure("sync", file, e);
    }
  }

  private static void requireOwner(Path path) {
    try (Underway call = Underway.beginDiskCall(path)) {
      HomeOwner.requireMayWrite(path);
    }
  }

  private DiskFile openChannel(String operation, Path file, OpenOption... options) {
    try (Underway call = Underway.beginDiskCall(file)) {
      return new ChannelFile(file, FileChannel.open(file, Set.of(options), mode));
    } catch (IOException e) {
      throw new DiskFailure(operation, file, e);
    }
  }

  private record ChannelFile(Path file, FileChannel channel) implements DiskFile {
    @Override
    public long size() {
      try (Underway call = Underway.beginDiskCall(file)) {
        return channel.size();
      } catch (IOException e) {
        throw new DiskFailure("size", file, e);
      }
    }

    @Override
    public Bytes read(long position, int length) {
      ByteBuffer buffer =
          ByteBuffer.allocate(
              length <= SMALL_READ_BYTES ? length : Math.clamp(size() - position, 0, length));
      try (Underway call = Underway.beginDiskCall(file)) {
        while (buffer.hasRemaining()) {
          if (channel.read(buffer, position + buffer.position()) < 0) {
            break;
          }
        }
      } catch (IOException e) {
        throw new DiskFailure("read", file, e);
      }
      return Bytes.copyOfRange(buffer.array(), 0, buffer.position());
    }

    @Override
    public void write(long position, Bytes content) {
      ByteBuffer buffer = content.asBuffer();
      try (Underway call = Underway.beginDiskCall(file)) {
        while (buffer.hasRemaining()) {
          channel.write(buffer, position + buffer.position());
        }
      } catch (IOException e) {
        throw new DiskFailure("write", file, e);
      }
    }

    @Override
    public void truncate(long size) {
      try (Underway call = Underway.beginDiskCall(file)) {
        channel.truncate(size);
      } catch (IOException e) {
        throw new DiskFailure("truncate", file, e);
      }
    }

    @Override
    public void sync() {
      FileDisk.sync(channel, file);
    }

    @Override
    public void close() {
      try (Underway call = Underway.beginDiskCall(file)) {
        channel.close();
      } catch (IOException e) {
        throw new DiskFailure("close", file, e);
      }
    }
  }
}
