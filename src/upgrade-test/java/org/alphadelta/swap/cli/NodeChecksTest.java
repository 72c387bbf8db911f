package org.alphadelta.swap.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.cli.FakeNode;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.core.Hash;
import org.alphadelta.swap.Preflight.Answer;
import org.alphadelta.swap.Preflight.Check;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeChecksTest {
  private static final long TIME = 1_800_000_000_000L;
  private static final String LATEST = "GET /network/alpha/height/latest";
  private static final Hash PROPOSAL = Hash.ofHex("5f".repeat(32));

  private FakeNode node;

  @BeforeEach
  void startsANode() throws Exception {
    node = new FakeNode();
    node.on("GET /v1/node/status", 200, "{\"validator\":{\"address\":\"axtest1self\"}}")
        .on("GET /v1/node/version", 200, "{\"heap_bytes\":\"518979584\"}")
        .on(LATEST, 200, "{\"height\":\"7\"}");
  }

  @AfterEach
  void stopsTheNode() {
    node.close();
  }

  private static String block(String proposer) {
    return "{\"header\":{\"proposer\":\"" + proposer + "\",\"time_millis\":" + TIME + "}}";
  }

  /**
   * Runs the clock check with a clock fixed at {@code now}, while one proposer keeps adding blocks.
   */
  private Check clock(long now, String proposer, Duration patience) throws InterruptedException {
    node.otherwise(200, block(proposer));
    AtomicLong height = new AtomicLong(7);
    try (ScheduledExecutorService chain = Executors.newSingleThreadScheduledExecutor()) {
      chain.scheduleAtFixedRate(
          () -> node.on(LATEST, 200, "{\"height\":\"" + height.incrementAndGet() + "\"}"),
          0,
          20,
          TimeUnit.MILLISECONDS);
      Check check =
          new NodeChecks(client(), InstantSource.fixed(Instant.ofEpochMilli(now)), patience)
              .clock();
      chain.shutdownNow();
      return check;
    }
  }

  @ParameterizedTest
  @CsvSource({"0, OK", "10000, OK", "10001, FAILS", "-10000, OK", "-10001, FAILS"})
  void allowsTheSameClockDriftAsBlockValidation(long ahead, Answer answer) throws Exception {
    Check check = clock(TIME + ahead, "axtest1other", Duration.ofMinutes(1));
    assertThat(check.answer()).describedAs(check.detail()).isEqualTo(answer);
    assertThat(check.detail()).contains("the proposer of block");
  }

  @Test
  void clockCheckIgnoresOwnAndOldBlocks() throws Exception {
    assertThat(clock(TIME, "axtest1self", Duration.ofMillis(500)).answer())
        .isEqualTo(Answer.NOT_YET);
    node.on(LATEST, 200, "{\"height\":\"7\"}").otherwise(200, block("axtest1other"));
    assertThat(
            new NodeChecks(client(), InstantSource.system(), Duration.ofMillis(500))
                .clock()
                .answer())
        .isEqualTo(Answer.NOT_YET);
  }

  private NodeHttpClient client() {
    return NodeHttpClient.at(URI.create(node.url()));
  }

  @Test
  void readsTheHeapOfTheNode() {
    NodeChecks checks = new NodeChecks(client(), InstantSource.system());
    assertThat(checks.heapBytes()).hasValue(518979584);
  }

  @Test
  void reportsBothCommitteesAndWhetherTheProposalCanPass() {
    NodeChecks checks = new NodeChecks(client(), InstantSource.system());
    assertThat(checks.split(PROPOSAL).answer()).isEqualTo(Answer.FAILS);
    tally(true);
    assertThat(checks.split(PROPOSAL).answer()).isEqualTo(Answer.OK);
    assertThat(checks.split(PROPOSAL).detail())
        .contains("keeps 1 validators (faults tolerated: none)", "has 5 (faults tolerated: 1)");
    tally(false);
    assertThat(checks.split(PROPOSAL).answer()).isEqualTo(Answer.FAILS);
  }

  private void tally(boolean open) {
    node.on(
        "GET /v1/proposals/" + PROPOSAL.hex() + "/tally",
        200,
        "{\"can_still_pass\":"
            + open
            + ",\"tolerates\":{\"staying\":\"none\",\"staying_members\":1,\"new\":\"1\",\"new_members\":5}}");
  }
}
