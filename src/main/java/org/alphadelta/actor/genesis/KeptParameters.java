package org.alphadelta.actor.genesis;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.Cid;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.DiskFile;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.genesis.ParameterStore;

/**
 * The parameter files that this home has held. One that is lost is taken from peers again even when
 * this node is done with it: its journal names it, and a late validator has nobody else to ask.
 */
final class KeptParameters {
  /** So that many files cost no more looks at the disk and no more requests than few. */
  private static final int PER_TICK = 2;

  private final Disk disk;
  private final HomeLayout home;

  /** One entry for each file in the store or in the journal. */
  private final NavigableMap<Cid, Long> sizes = new TreeMap<>();

  private Optional<Cid> last = Optional.empty();

  KeptParameters(Disk disk, HomeLayout home) {
    this.disk = disk;
    this.home = home;
    new ParameterStore(disk, home)
        .list()
        .forEach(cid -> size(cid).ifPresent(size -> keep(cid, size)));
  }

  void keep(Cid cid, long size) {
    sizes.put(cid, size);
  }

  /** Looks at the next few files in turn; those of them that are lost. */
  List<Cid> nextLost() {
    List<Cid> next = new ArrayList<>();
    while (next.size() < Math.min(PER_TICK, sizes.size())) {
      next.add(last.map(sizes::higherKey).orElseGet(sizes::firstKey));
      last = Optional.of(next.getLast());
    }
    return next.stream().filter(this::isLost).toList();
  }

  /**
   * Gone, or of another size. Other damage shows at the next reading, which puts the file aside.
   */
  boolean isLost(Cid cid) {
    Long kept = sizes.get(cid);
    return kept != null
        && (!disk.exists(home.parameters(cid))
            || size(cid).filter(now -> !now.equals(kept)).isPresent());
  }

  private Optional<Long> size(Cid cid) {
    try (DiskFile file = disk.open(home.parameters(cid))) {
      return Optional.of(file.size());
    } catch (DiskFailure unreadable) {
      return Optional.empty(); // whoever needs the file reports that
    }
  }
}
