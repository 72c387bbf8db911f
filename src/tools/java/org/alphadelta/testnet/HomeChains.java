package org.alphadelta.testnet;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.harness.CreatedGenesis;
import org.alphadelta.store.chain.ChainDirectory;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;

/**
 * Lists the chains in a node's home directory. Chains are stored in pairs of one Alpha and one
 * Delta chain. {@code pairs} names all stored pairs, and {@code pointer} names the pair that the
 * node currently runs.
 */
record HomeChains(String pointer, List<String> pairs) {
  private static final String NONE = "none";

  HomeChains {
    pairs = pairs.stream().sorted().toList();
  }

  /**
   * Reads which chains are stored in a node's home directory. A pair of Alpha and Delta chains is
   * listed only if its genesis is intact and both chains have a block store.
   */
  static HomeChains of(Path home) {
    FileDisk disk = new FileDisk();
    HomeLayout layout = new HomeLayout(home);
    String pointer =
        new ChainPointer(disk, layout).read().map(GenesisPairId::directory).orElse(NONE);
    try {
      List<String> pairs =
          ChainDirectory.all(disk, layout).stream()
              .map(GenesisPair::id)
              .filter(pair -> hasBlocks(layout, pair))
              .map(GenesisPairId::directory)
              .toList();
      return new HomeChains(pointer, pairs);
    } catch (StoreDamage damage) {
      return new HomeChains(pointer, List.of("damage: " + damage.getMessage()));
    }
  }

  private static boolean hasBlocks(HomeLayout layout, GenesisPairId pair) {
    return Stream.of(ChainKind.values())
        .allMatch(kind -> layout.blocks(pair, kind).toFile().isDirectory());
  }

  /**
   * Checks the chains in a node's home directory. The node must run the chains of the genesis
   * {@code current}. Besides those, it must store exactly the chains of {@code others}.
   */
  static Check check(String name, Path home, CreatedGenesis current, CreatedGenesis... others) {
    HomeChains expected =
        new HomeChains(
            current.id().directory(),
            Stream.concat(Stream.of(current), Stream.of(others))
                .map(pair -> pair.id().directory())
                .toList());
    HomeChains found = of(home);
    return Check.of(name, found.equals(expected), found.toString(), expected.toString());
  }

  @Override
  public String toString() {
    return "the home runs " + pointer + " and stores " + pairs;
  }
}
