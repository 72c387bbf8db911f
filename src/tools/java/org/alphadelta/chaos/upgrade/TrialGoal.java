package org.alphadelta.chaos.upgrade;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.VictimHome;
import org.alphadelta.store.chain.LevelBlockStore;
import org.alphadelta.store.disk.HomeLayout;

/** What a node must have reached after each case, seen from outside and in its home. */
public abstract class TrialGoal {
  private final LiveMember member;
  private final GenesisPairId source;

  /** Blocks of the old chains before a case, with their certificates. */
  private Map<ChainKind, List<Bytes>> before;

  private final Path scratch;

  TrialGoal(LiveMember member, GenesisPairId source, Path scratch) {
    this.member = member;
    this.source = source;
    this.scratch = scratch;
    this.before = oldBlocks();
  }

  /** The home was restored: these are the blocks that it must keep. */
  void begin() {
    before = oldBlocks();
  }

  /**
   * Whether the node leaves the old chains, so that nothing may change their files after H and D.
   */
  boolean leavesOldChains() {
    return false;
  }

  /** Does what an operator has to do for it; called again and again. */
  void pursue() {}

  abstract boolean isReached();

  /** What is wrong with a running node that has reached it. */
  abstract Optional<String> wrong();

  /** What is wrong with the home of a killed node. */
  public Optional<String> wrongOnDisk() {
    try {
      OperatorCommands.run(List.of("journal", "verify", "--home", member.home().toString()));
    } catch (IllegalStateException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    Map<ChainKind, List<Bytes>> now = oldBlocks();
    return before.entrySet().stream()
        .filter(old -> Collections.indexOfSubList(now.get(old.getKey()), old.getValue()) != 0)
        .findFirst()
        .map(old -> "found other blocks of the old " + old.getKey() + " than before");
  }

  private Map<ChainKind, List<Bytes>> oldBlocks() {
    Map<ChainKind, List<Bytes>> chains = new EnumMap<>(ChainKind.class);
    for (ChainKind kind : ChainKind.values()) {
      Path files = new HomeLayout(member.home()).blocks(source, kind);
      List<Bytes> blocks = new ArrayList<>();
      // A store is there once LevelDB has named its manifest.
      if (Files.exists(files.resolve("CURRENT"))) {
        VictimHome.delete(scratch);
        VictimHome.copy(files, scratch);
        try (LevelBlockStore store = LevelBlockStore.open(scratch)) {
          for (long height = 1; height <= store.height(); height++) {
            blocks.add(store.encoded(height).orElseThrow());
          }
        }
      }
      chains.put(kind, blocks);
    }
    return chains;
  }
}
