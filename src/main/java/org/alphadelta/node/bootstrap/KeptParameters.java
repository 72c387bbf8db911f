package org.alphadelta.node.bootstrap;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.Cid;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.ParameterStore;

/**
 * Detects parameter files (the inputs from which a genesis is generated) that have disappeared from
 * disk, so that they can be fetched again. Files of approved upgrades are checked too, because the
 * journal refers to them and a validator that is behind may still need them.
 */
final class KeptParameters {
  /**
   * The number of parameter files that are checked on each timer tick. It limits the disk access
   * and the requests to peers.
   */
  private static final int PER_TICK = 2;

  private final Disk disk;
  private final HomeLayout home;

  /** The expected size in bytes of each parameter file, by content id. */
  private final NavigableMap<Cid, Long> sizes = new TreeMap<>();

  private Optional<Cid> last = Optional.empty();

  KeptParameters(Disk disk, HomeLayout home) {
    this.disk = disk;
    this.home = home;
    new ParameterStore(disk, home)
        .list()
        .forEach(cid -> readFileSize(cid).ifPresent(size -> track(cid, size)));
  }

  void track(Cid cid, long size) {
    sizes.put(cid, size);
  }

  boolean contains(Cid cid) {
    return sizes.containsKey(cid);
  }

  void untrack(Cid cid) {
    sizes.remove(cid);
  }

  /**
   * Checks the next few parameter files, round-robin, and returns those that are missing or have
   * the wrong size.
   */
  List<Cid> scanForLostFiles() {
    List<Cid> next = new ArrayList<>();
    while (next.size() < Math.min(PER_TICK, sizes.size())) {
      next.add(last.map(sizes::higherKey).orElseGet(sizes::firstKey));
      last = Optional.of(next.getLast());
    }
    return next.stream().filter(this::isLost).toList();
  }

  /**
   * Returns whether a file is missing or has the wrong size. Other damage is detected when the file
   * is next read.
   */
  private boolean isLost(Cid cid) {
    Long kept = sizes.get(cid);
    return kept != null
        && (!disk.exists(home.parameters(cid))
            || readFileSize(cid).filter(now -> !now.equals(kept)).isPresent());
  }

  private Optional<Long> readFileSize(Cid cid) {
    try (DiskFile file = disk.open(home.parameters(cid))) {
      return Optional.of(file.size());
    } catch (DiskFailure unreadable) {
      return Optional.empty(); // the code that needs the file reports the error
    }
  }
}
