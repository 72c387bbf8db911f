package org.alphadelta.chaos.nodes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Terminal;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.signing.FileSignState;

/**
 * Damages the home of a stopped node, and repairs it as docs/monitoring/damage.md says. All methods
 * block.
 */
record DiskDamage(Homes homes, NodeHome node) {
  /** The start of a slot of the signing state, all of which holds data. */
  private static final int USED_SLOT_BYTES = 64;

  private static final int SLOT_BYTES = 4_096;
  private static final int COPY_ATTEMPTS = 3;

  /** The time for a node's threads to stop after SIGSTOP. */
  private static final Duration SETTLE = Duration.ofMillis(200);

  /** Flips one bit in one of the two slots of a chain's signing state, if the node has one. */
  boolean flipSigningStateBit(ChainName chain, Draws draws) {
    Path file = signState(chain);
    if (!Files.exists(file)) {
      return false;
    }
    try {
      byte[] bytes = Files.readAllBytes(file);
      int slot = draws.of("slot").below(bytes.length / SLOT_BYTES);
      int at = slot * SLOT_BYTES + draws.of("byte").below(USED_SLOT_BYTES);
      bytes[at] = (byte) (bytes[at] ^ (1 << draws.of("bit").below(Byte.SIZE)));
      Files.write(file, bytes);
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Copies the home of a node that has just been frozen, as a snapshot of its volume would. */
  void copyHomeTo(Path image) {
    for (int attempt = 1; ; attempt++) {
      LockSupport.parkNanos(SETTLE.toNanos());
      try {
        Directories.copy(node.member().home(), image);
        return;
      } catch (UncheckedIOException fileHasMoved) {
        Directories.delete(image);
        if (attempt == COPY_ATTEMPTS) {
          throw fileHasMoved;
        }
      }
    }
  }

  void restoreHomeFrom(Path image) {
    Directories.delete(node.member().home());
    Directories.copy(image, node.member().home());
    Directories.delete(image);
  }

  /**
   * Moves damaged signing states out of the home, and raises the watermarks above the heights of
   * the other nodes. Returns the refusal if no height is provably safe.
   */
  Optional<String> raiseWatermarks(List<NodeHome> others) {
    Stream.of(ChainName.values())
        .filter(chain -> homes.pairs().containsKey(chain.pair()))
        .forEach(this::deleteSigningStateIfDamaged);
    List<String> nodes =
        others.stream().flatMap(other -> Stream.of("--node", other.restUri().toString())).toList();
    return Optional.of(
            homes.terminal().type("signer recover --yes --home %s %s", node.path(), nodes))
        .filter(outcome -> outcome.exitCode() != ExitCode.DONE)
        .map(Terminal.Outcome::complaint);
  }

  private void deleteSigningStateIfDamaged(ChainName chain) {
    FileSignState state =
        new FileSignState(
            new FileDisk(), node.layout(), homes.id(chain), new ValidatorId(node.node().key()));
    try {
      Optional<SignRecord> unused = state.load();
    } catch (IOException | StoreDamage damaged) {
      Directories.delete(signState(chain));
    } finally {
      state.close();
    }
  }

  private Path signState(ChainName chain) {
    return node.layout().signState(homes.id(chain), new ValidatorId(node.node().key()));
  }

  /** Deletes all of a stopped node's home but its configuration and its keys. */
  void deleteData() {
    try (Stream<Path> entries = Files.list(node.path())) {
      homes
          .terminal()
          .shell(
              "rm -rf %s",
              entries
                  .filter(
                      one ->
                          !one.endsWith("config")
                              && !one.endsWith("keys")
                              && !one.endsWith("signer"))
                  .sorted()
                  .toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
