package org.alphadelta.cli.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.cli.Responses;
import org.alphadelta.cli.StubServer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.home.PreflightResult.Answer;
import org.alphadelta.node.home.PreflightResult.Check;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class NodeChecksTest {
  private static final long TIME = 1_800_000_000_000L;
  private static final String LATEST = "GET /network/alpha/height/latest";
  private static final Hash PROPOSAL = Responses.ID;
  private static final Address SELF = Responses.address(1);
  private static final Address OTHER = Responses.address(2);

  private final TestChains chains = Pairs.chains(Pairs.testnet(Actors.committee(4, 0), 1_000));

  private StubServer node;

  @BeforeEach
  void startsANode() throws Exception {
    node = new StubServer();
    chains.alphaBlock();
    node.on("GET /v1/node/status", Responses.status("running")).on(LATEST, head(7));
  }

  @AfterEach
  void stopsTheNode() {
    node.close();
  }

  private HeadJson head(long height) {
    return new HeadJson(ChainIdJson.of(chains.alpha.chain()), height, PROPOSAL, Optional.empty());
  }

  private String block(Address proposer) {
    JsonNode json = Json.toTree(BlockJson.of(chains.alphaBlocks.getLast(), false));
    json.withObjectProperty("header").put("proposer", proposer.toString()).put("time_millis", TIME);
    return json.toString();
  }

  /**
   * Runs the clock check with a clock fixed at {@code now}, while one proposer keeps adding blocks.
   */
  private Check clock(long now, Address proposer, Duration patience) throws InterruptedException {
    node.otherwise(200, block(proposer));
    AtomicLong height = new AtomicLong(7);
    try (ScheduledExecutorService chain = Executors.newSingleThreadScheduledExecutor()) {
      chain.scheduleAtFixedRate(
          () -> node.on(LATEST, head(height.incrementAndGet())), 0, 20, TimeUnit.MILLISECONDS);
      Check check =
          new NodeChecks(client(), InstantSource.fixed(Instant.ofEpochMilli(now)), patience)
              .checkClock();
      chain.shutdownNow();
      return check;
    }
  }

  @ParameterizedTest
  @CsvSource({"0, OK", "10000, OK", "10001, FAILS", "-10000, OK", "-10001, FAILS"})
  void allowsTheSameClockDriftAsBlockValidation(long ahead, Answer answer) throws Exception {
    Check check = clock(TIME + ahead, OTHER, Duration.ofMinutes(1));
    assertThat(check.answer()).describedAs(check.detail()).isEqualTo(answer);
    assertThat(check.detail()).contains("the proposer of block");
  }

  @Test
  void blockTimesThatEarlierClocksPushedAheadDoNotMakeThisClockWrong() throws Exception {
    String block = block(OTHER);
    for (int height = 7; height < 3_100; height++) {
      String later = block.replace(String.valueOf(TIME), String.valueOf(TIME + height));
      node.on("GET /network/alpha/block/" + height, 200, later);
    }
    long dayBefore = TIME - Duration.ofDays(1).toMillis();
    assertThat(clock(dayBefore, OTHER, Duration.ofMinutes(1)).answer()).isEqualTo(Answer.OK);
  }

  @Test
  void clockCheckIgnoresOwnAndOldBlocks() throws Exception {
    assertThat(clock(TIME, SELF, Duration.ofMillis(500)).answer()).isEqualTo(Answer.NOT_YET);
    node.on(LATEST, head(7)).otherwise(200, block(OTHER));
    assertThat(
            new NodeChecks(client(), InstantSource.system(), Duration.ofMillis(500))
                .checkClock()
                .answer())
        .isEqualTo(Answer.NOT_YET);
  }

  private NodeHttpClient client() {
    return NodeHttpClient.at(URI.create(node.url()));
  }

  @Test
  void reportsBothCommitteesAndWhetherTheProposalCanPass() {
    NodeChecks checks = new NodeChecks(client(), InstantSource.system());
    assertThat(checks.checkCommitteeSplit(PROPOSAL, Answer.FAILS).answer()).isEqualTo(Answer.FAILS);
    tally(true);
    assertThat(checks.checkCommitteeSplit(PROPOSAL, Answer.FAILS).answer()).isEqualTo(Answer.OK);
    assertThat(checks.checkCommitteeSplit(PROPOSAL, Answer.FAILS).detail())
        .contains("keeps 1 validators (faults tolerated: none)", "has 5 (faults tolerated: 1)");
    tally(false);
    assertThat(checks.checkCommitteeSplit(PROPOSAL, Answer.FAILS).answer()).isEqualTo(Answer.FAILS);
  }

  private void tally(boolean open) {
    node.on(
        "GET /v1/proposals/" + PROPOSAL.hex() + "/tally", Responses.tally("governors_yes", open));
  }
}
