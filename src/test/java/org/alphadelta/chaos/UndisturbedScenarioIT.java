package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.harness.Simulated;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Reads the history and the logs of one simulated scenario without any fault. Retry timers keep a
 * network going when a message or a wake-up is missing, so no block shows such a bug. Only the
 * times and the traffic do, and these are exact only while nothing disturbs the nodes.
 */
@Tag("simulated")
@Tag("full")
@ResourceLock(Simulated.SANDBOX)
class UndisturbedScenarioIT {
  /** This is more than gossip and a round need, and less than any retry timer. */
  private static final long PROMPT_MILLIS = 300;

  private static final long INTERVAL_MILLIS = 1_000;
  private static final long MIN_INTERVAL_MILLIS = 100;
  private static final String OPERATIONS =
      """
      seed = 1
      network { block-interval = %sms, min-block-interval = %sms }
      load.transfers-per-second = 1
      operations = [
        { does = wait, blocks = 10 }
        { does = wait, blocks = 30 }
        { does = upgrade }
        { does = join, node = j1 }
      ]
      """
          .formatted(INTERVAL_MILLIS, MIN_INTERVAL_MILLIS);

  /** The entries of the second operation, in which all nodes are connected and nothing changes. */
  private static List<Entry> steady;

  private static MergedLog log;

  @BeforeAll
  static void live(@TempDir Path directory) throws IOException {
    Result result = ChaosRun.text(OPERATIONS).run(directory).result();
    assertThat(result.verdict()).as(result.summary()).isEqualTo(Verdict.VALID);
    List<Entry> entries = new ArrayList<>();
    HistoryFile.read(new RunDirectory(directory).history(), entries::add);
    steady =
        entries.stream()
            .dropWhile(entry -> !entry.event().equals(new Event.OperationStarted(2)))
            .takeWhile(entry -> !(entry.event() instanceof Event.OperationEnded))
            .toList();
    log = MergedLog.readAll(directory);
  }

  @Test
  void aBlockComesWithItsFirstTransferOrAfterTheInterval() {
    Map<Hash, Long> sentMillis = new HashMap<>();
    Map<Long, Long> proposedMillis = new HashMap<>();
    Map<Long, Block> blocks = new TreeMap<>();
    for (Entry entry : steady) {
      switch (entry.event()) {
        case Event.ClientRequested e -> sentMillis.put(e.transaction().id(), entry.millis());
        case Event.MessageSent(long id, Transmission sent)
            when sent.chain().equals(Optional.of(ChainName.ALPHA))
                && sent.consensus().orElse(null)
                    instanceof ConsensusMessage.ProposalMessage proposal -> {
          assertThat(sent.round().orElseThrow()).isZero();
          proposedMillis.putIfAbsent(proposal.height(), entry.millis());
        }
        case Event.BlockStored e when e.chain() == ChainName.ALPHA ->
            blocks.put(e.block().block().height(), e.block().block());
        default -> {}
      }
    }
    blocks.keySet().removeIf(height -> !proposedMillis.containsKey(height - 1));
    assertThat(blocks).hasSizeGreaterThan(20);
    for (Block block : blocks.values()) {
      long parentMillis = Objects.requireNonNull(proposedMillis.get(block.height() - 1));
      long dueMillis =
          block.transactions().stream()
              .mapToLong(one -> sentMillis.getOrDefault(one.id(), Long.MAX_VALUE))
              .reduce(parentMillis + INTERVAL_MILLIS, Math::min);
      assertThat(proposedMillis.get(block.height()))
          .as("the time of block %s", block.height())
          .isLessThan(Math.max(dueMillis, parentMillis + MIN_INTERVAL_MILLIS) + PROMPT_MILLIS);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "governance.proposal-recorded, governance.parameters-fetched, 100",
    "governance.parameters-pinned, governance.genesis-rebuilt, 100",
    "governance.proposal-approved, upgrade.activated, 200",
    "upgrade.activated, upgrade.alpha-started, 500",
    "upgrade.alpha-stable, upgrade.delta-started, 500",
    "genesis.fetching, genesis.accepted, 5000",
    "node.stopping, node.stopped, 4000"
  })
  void aStepWaitsForNoTimer(String from, String to, long limitMillis) {
    Map<String, Long> begunMillis = new HashMap<>();
    Map<String, Long> takenMillis = new TreeMap<>();
    for (MergedLog.Line line : log.lines()) {
      if (line.text().startsWith(from + " ")) {
        begunMillis.put(line.source(), line.millis());
      } else if (line.text().startsWith(to + " ") && begunMillis.containsKey(line.source())) {
        takenMillis.putIfAbsent(line.source(), line.millis() - begunMillis.get(line.source()));
      }
    }
    assertThat(takenMillis)
        .isNotEmpty()
        .allSatisfy((node, millis) -> assertThat(millis).as(node).isLessThanOrEqualTo(limitMillis));
  }

  @Test
  void theOnlyWarningInAnyLogAsksForAVote() {
    assertThat(log.lines())
        .filteredOn(line -> line.isWarning() && !line.source().equals(MergedLog.RUNNER))
        .map(MergedLog.Line::text)
        .allMatch(text -> text.matches("condition[.](started|ended) vote-needed.*"));
  }

  @Test
  void everyPingIsEchoedAndNoConnectionEnds() {
    List<Transmission> sent = listMessages();
    List<Transmission> echoes = new ArrayList<>();
    for (Transmission one : listMessagesUntil(steady.getLast().millis() - PROMPT_MILLIS)) {
      if (one.message() instanceof PeerMessage.Ping ping) {
        echoes.add(
            new Transmission(one.to(), one.from(), one.pair(), new PeerMessage.Pong(ping.nonce())));
      }
    }
    assertThat(echoes).isNotEmpty().isSubsetOf(sent);
    assertThat(sent).noneMatch(one -> one.message() instanceof PeerMessage.Goodbye);
  }

  @Test
  void aTransferIsSentOnceToEachOtherValidator() {
    ListMultimap<Hash, String> receivers = ArrayListMultimap.create();
    for (Transmission one : listMessages()) {
      if (one.message() instanceof PeerMessage.TransactionGossip gossip) {
        gossip.transactions().forEach(signed -> receivers.put(signed.id(), one.to()));
      }
    }
    assertThat(receivers.asMap().values())
        .isNotEmpty()
        .allSatisfy(nodes -> assertThat(nodes).hasSize(3).doesNotHaveDuplicates());
  }

  @Test
  void aNodeThatKeepsUpRequestsNoBlockAndRepeatsNoAddressOrRoute() {
    assertThat(listMessages().stream().map(one -> one.message().frameKind()).distinct())
        .contains(FrameKind.CHAIN_STATUS)
        .doesNotContain(FrameKind.BLOCKS_REQUEST, FrameKind.ENDPOINTS, FrameKind.ROUTES);
  }

  private static List<Transmission> listMessages() {
    return listMessagesUntil(Long.MAX_VALUE);
  }

  private static List<Transmission> listMessagesUntil(long millis) {
    return steady.stream()
        .filter(entry -> entry.millis() < millis)
        .map(Entry::event)
        .filter(Event.MessageSent.class::isInstance)
        .map(event -> ((Event.MessageSent) event).transmission())
        .toList();
  }
}
