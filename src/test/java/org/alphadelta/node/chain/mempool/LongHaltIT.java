package org.alphadelta.node.chain.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.BlockTrigger;
import org.alphadelta.harness.JvmOptionsFile;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.consensus.engine.EditedProduct;
import org.alphadelta.protocol.consensus.round.RecentRounds;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.ledger.BlockBuilder;
import org.alphadelta.protocol.ledger.BlockRules;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two releases disagree on the state root while a full block waits. The validators have the default
 * heap. {@code -Dadn.halt.rounds} sets the number of failed rounds.
 */
@Tag("full")
@Tag("long")
class LongHaltIT {
  private static final int ROUNDS = Integer.getInteger("adn.halt.rounds", 1_000);
  private static final int HALT = 8;
  private static final int SENDERS = 200;
  private static final int TRANSFERS = BlockLimits.MAX_TRANSACTIONS / SENDERS;
  private static final long MIB = 1024 * 1024;
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Map<String, String> SETTINGS =
      Map.of(
          "ADN_CONSENSUS_PROPOSE_TIMEOUT",
          "20s",
          "ADN_CONSENSUS_PREVOTE_TIMEOUT",
          "20ms",
          "ADN_CONSENSUS_PRECOMMIT_TIMEOUT",
          "1ms",
          "ADN_CONSENSUS_TIMEOUT_GROWTH",
          "1ms",
          "ADN_MEMPOOL_EXPIRE_AFTER",
          "1d");

  /** Even the least growth that can be configured would add 17 minutes to 1,000 rounds. */
  private static final SourceEdit NO_GROWTH =
      new SourceEdit(Timeouts.class, "base + growth", "base");

  private static final List<SourceEdit> OTHER_ROOT =
      List.of(
          NO_GROWTH,
          otherRoot(BlockBuilder.class, "head", "nextHeight()", "hash()"),
          otherRoot(BlockRules.class, "header", "height()", "previous()"));

  @TempDir private Path folder;
  private long largestLogBytes;

  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void theFixedReleaseContinuesTheChain() throws IOException {
    List<KeyPair> senders =
        IntStream.range(0, SENDERS)
            .mapToObj(i -> KeyPair.ofSeed(Sha256.plain(Bytes.utf8("sender " + i)).bytes()))
            .toList();
    Launch fixed =
        Launch.ofBuiltJar()
            .withOptions(JvmOptionsFile.options("node"))
            .withOptions(List.of("-XX:TieredStopAtLevel=4"));
    Launch sound =
        fixed.withClassPathPrefix(
            EditedProduct.of(List.of(NO_GROWTH)).writeTo(folder.resolve("sound")));
    Launch faulty =
        fixed.withClassPathPrefix(EditedProduct.of(OTHER_ROOT).writeTo(folder.resolve("faulty")));
    try (LiveNetwork network =
        LiveNetwork.found(
            folder.resolve("network"), 2, 200, senders.stream().map(KeyPair::publicKey).toList())) {
      LiveMember first = network.members().getFirst();
      LiveMember second = network.members().getLast();
      start(network, first, sound);
      start(network, second, faulty);
      for (LiveMember member : network.members()) {
        await(network, () -> member.height(ChainKind.ALPHA) == HALT - 1);
        senders.forEach(sender -> submit(network, member, sender));
      }

      failRounds(network, ROUNDS);
      network.kill(second);
      start(network, second, faulty);
      failRounds(network, 2 * RecentRounds.KEPT);
      assertThat(first.height(ChainKind.ALPHA)).isEqualTo(HALT - 1);
      assertThat(Files.readString(network.log(first))).contains("state-root");
      assertThat(largestLogBytes).as("several full blocks").isBetween(6 * MIB, 16 * MIB);

      network.stop(network.members());
      network.members().forEach(member -> start(network, member, fixed));
      for (LiveMember member : network.members()) {
        await(network, () -> member.height(ChainKind.ALPHA) > HALT + 2);
      }
    }
  }

  private static SourceEdit otherRoot(Class<?> in, String variable, String height, String hash) {
    String root = "executed.state().root()";
    return new SourceEdit(
        in,
        root,
        "%1$s.chain().kind().ordinal() == 0 && %1$s.%2$s == %3$d ? %1$s.%4$s : %5$s"
            .formatted(variable, height, HALT, hash, root));
  }

  private static void start(LiveNetwork network, LiveMember member, Launch release) {
    network.setVariables(member.name(), SETTINGS);
    network.start(member.name(), release.node(member.home(), false));
  }

  private static void submit(LiveNetwork network, LiveMember member, KeyPair sender) {
    ChainId alpha = network.pair().chain(ChainKind.ALPHA);
    String batch =
        IntStream.range(0, TRANSFERS)
            .mapToObj(
                i ->
                    new Transaction(
                        alpha,
                        sender.publicKey(),
                        i,
                        new Payload.TransferPublic(BlockTrigger.sender(), 1)))
            .map(transfer -> SignedTransaction.sign(transfer, sender).canonical().hex())
            .collect(Collectors.joining("\",\"", "{\"transactions\":[\"", "\"]}"));
    member.node().post("/network/transaction/batch", "application/json", Bytes.utf8(batch));
  }

  private void failRounds(LiveNetwork network, int count) {
    LiveMember first = network.members().getFirst();
    File log = new HomeLayout(first.home()).consensusLog(network.pair(), ChainKind.ALPHA).toFile();
    await(network, () -> round(first) > 0);
    long start = System.nanoTime();
    long last = round(first) + count;
    for (long now = round(first); now < last; now = round(first)) {
      long before = now;
      await(
          network,
          () -> {
            largestLogBytes = Math.max(largestLogBytes, log.length());
            return round(first) > before;
          });
    }
    System.out.printf(
        "%d rounds failed in %d s; the largest log had %d bytes%n",
        count, Duration.ofNanos(System.nanoTime() - start).toSeconds(), largestLogBytes);
  }

  private static long round(LiveMember member) {
    return member
        .status()
        .flatMap(status -> LiveMember.chain(status, ChainKind.ALPHA))
        .map(ChainStatusJson::round)
        .orElse(0L);
  }

  private static void await(LiveNetwork network, BooleanSupplier condition) {
    assertThat(
            Waiting.until(
                PATIENCE,
                Duration.ofMillis(200),
                () -> {
                  network
                      .members()
                      .forEach(
                          member ->
                              assertThat(network.exitCode(member))
                                  .as(() -> network.describeExit(member))
                                  .isEmpty());
                  return condition.getAsBoolean();
                }))
        .isTrue();
  }
}
