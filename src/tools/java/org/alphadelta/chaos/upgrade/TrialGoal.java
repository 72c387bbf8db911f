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
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.store.chain.LevelBlockStore;
import org.alphadelta.store.disk.HomeLayout;

/** The state that a node must reach after each fault case, checked over REST and in its home. */
public abstract class TrialGoal {
  private final LiveMember member;
  private final GenesisPairId source;

  /** The certified blocks of the source chains before the current case. */
  private Map<ChainKind, List<Bytes>> before;

  private final Path scratch;

  TrialGoal(LiveMember member, GenesisPairId source, Path scratch) {
    this.member = member;
    this.source = source;
    this.scratch = scratch;
    this.before = oldBlocks();
  }

  /** Records the blocks of the restored home, which the node must keep. */
  void begin() {
    before = oldBlocks();
  }

  /**
   * Returns whether the node leaves the source chains, whose files must not change after their last
   * blocks.
   */
  boolean leavesOldChains() {
    return false;
  }

  /** Performs the operator's part in reaching the goal. Called on every poll. */
  void pursue() {}

  abstract boolean isReached();

  /**
   * Checks the running node once it has reached the goal, and returns a description of any problem.
   */
  abstract Optional<String> wrong();

  /** Describes a problem in the home of a killed node, if any. */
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
        .map(old -> "stored blocks of the source chain " + old.getKey() + " have changed");
  }

  private Map<ChainKind, List<Bytes>> oldBlocks() {
    Map<ChainKind, List<Bytes>> chains = new EnumMap<>(ChainKind.class);
    for (ChainKind kind : ChainKind.values()) {
      Path files = new HomeLayout(member.home()).blocks(source, kind);
      List<Bytes> blocks = new ArrayList<>();
      // A store exists once LevelDB has written CURRENT.
      if (Files.exists(files.resolve("CURRENT"))) {
        Directories.delete(scratch);
        Directories.copy(files, scratch);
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
