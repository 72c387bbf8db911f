package org.alphadelta.node.root;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Tells the founding of a network from a relaunch, which only the parameters of its genesis show. A
 * home keeps those files when it drops the chains, or moves them to its archive. Thread-safe.
 */
public final class Foundings {
  private final HomeLayout home;
  private final Map<Hash, Boolean> known = new ConcurrentHashMap<>();

  Foundings(HomeLayout home) {
    this.home = home;
  }

  /** Returns false for a relaunch, and if the home lacks the genesis. It may wait for the disk. */
  boolean isFounding(Hash alphaGenesis) {
    if (!known.containsKey(alphaGenesis)) {
      Stream.of(home, home.archive())
          .flatMap(layout -> new HomeView(layout).readPairs().stream())
          .map(GenesisPair::alpha)
          .forEach(alpha -> known.put(alpha.hash(), alpha.isFounding()));
    }
    return known.getOrDefault(alphaGenesis, false);
  }
}
