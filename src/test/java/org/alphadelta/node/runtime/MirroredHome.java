package org.alphadelta.node.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Lets a validator's signer work in a home on a simulated disk. A signer locks and reads its folder
 * on the real disk, so it gets a real home, whose {@code signing/} mirrors the simulated one. Every
 * operation goes to the simulated disk, and meets its faults.
 */
public final class MirroredHome implements Disk {
  private static final Path ROOT = createRoot();
  private static final AtomicInteger HOMES = new AtomicInteger();

  private final Disk disk;
  private final HomeLayout simulated;
  private final HomeLayout real = new HomeLayout(ROOT.resolve("home" + HOMES.incrementAndGet()));

  private MirroredHome(Disk disk, HomeLayout simulated) {
    this.disk = disk;
    this.simulated = simulated;
  }

  /** Like {@link Pairs#ofNewKey}. Call it again for each process. */
  public static NodeEnvironment withSigner(NodeEnvironment node) {
    var mirror = new MirroredHome(node.disk(), node.home());
    Path signing = mirror.real.signing();
    mirror.list(signing).stream()
        .filter(name -> !node.home().certificates().endsWith(name))
        .forEach(name -> mirror.copy(signing.resolve(name)));
    return Pairs.ofNewKey(node, mirror, mirror.real);
  }

  private static Path createRoot() {
    try {
      Path root = Files.createTempDirectory("adn-mirrors");
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> new FileTree(new FileDisk(), root).delete()));
      return root;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path map(Path path) {
    return simulated.root().resolve(real.root().relativize(path));
  }

  private void copy(Path file) {
    Optional<Bytes> content = disk.read(map(file), Integer.MAX_VALUE);
    try {
      Files.createDirectories(file.getParent());
      if (content.isPresent()) {
        Files.write(file, content.get().toArray());
      } else {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The signer reads only the chain's name from the mirror of a file that it writes in place. */
  @Override
  public DiskFile open(Path file) {
    return disk.open(map(file));
  }

  @Override
  public DiskFile create(Path file) {
    return disk.create(map(file));
  }

  @Override
  public boolean exists(Path path) {
    return disk.exists(map(path));
  }

  @Override
  public List<String> list(Path directory) {
    return disk.list(map(directory));
  }

  @Override
  public void mkdirs(Path directory) {
    disk.mkdirs(map(directory));
  }

  @Override
  public void rename(Path from, Path to) {
    disk.rename(map(from), map(to));
    copy(from);
    copy(to);
  }

  @Override
  public void syncDirectory(Path directory) {
    disk.syncDirectory(map(directory));
  }

  @Override
  public void delete(Path file) {
    disk.delete(map(file));
    copy(file);
  }
}
