package org.alphadelta.swap.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.ledger.BlockExecutor;
import org.alphadelta.swap.Preflight.Answer;
import org.alphadelta.swap.Preflight.Check;

/**
 * Preflight checks that only the running node of a home can answer: this machine's clock against
 * that of other validators, and what the split will leave.
 */
final class NodeChecks {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final double MILLIS = 1000.0;

  private final NodeHttpClient node;
  private final InstantSource clock;
  private final Duration patience;

  NodeChecks(NodeHttpClient node, InstantSource clock) {
    this(node, clock, PATIENCE);
  }

  /** {@code patience}: how long to wait for a new block of another validator. */
  NodeChecks(NodeHttpClient node, InstantSource clock, Duration patience) {
    this.node = node;
    this.clock = clock;
    this.patience = patience;
  }

  /** Most bytes that the node's heap may take. */
  OptionalLong heapBytes() {
    JsonNode bytes = node.get("/v1/node/version").path("heap_bytes");
    return bytes.isTextual() ? OptionalLong.of(bytes.asLong()) : OptionalLong.empty();
  }

  /**
   * Compares this machine's clock with the time that another validator writes into a new block.
   * Honest validators refuse a proposal that is further ahead of their own clocks than the bound.
   */
  Check clock() throws InterruptedException {
    JsonNode status = node.get("/v1/node/status");
    if (isAlone(status)) {
      return new Check("clock", Answer.OK, "there is no other validator to differ from");
    }
    String self = status.path("validator").path("address").asText();
    MonotonicClock elapsed = MonotonicClock.system();
    long end = elapsed.millis() + patience.toMillis();
    long seen = node.get("/network/alpha/height/latest").path("height").asLong();
    while (elapsed.millis() < end) {
      Thread.sleep(PAUSE);
      long height = node.get("/network/alpha/height/latest").path("height").asLong();
      if (height > seen) {
        long now = clock.millis();
        JsonNode header = node.get("/network/alpha/block/" + height).path("header");
        if (!header.path("proposer").asText().equals(self)) {
          return compared(now - header.path("time_millis").asLong(), height);
        }
        seen = height;
      }
    }
    return new Check(
        "clock",
        Answer.NOT_YET,
        "found no new block of another validator in "
            + patience.toSeconds()
            + " s, expected one to compare this clock with");
  }

  /** Whether this validator is the whole committee of the Alpha that it runs. */
  private static boolean isAlone(JsonNode status) {
    return status
        .path("chains")
        .valueStream()
        .filter(chain -> chain.path("genesis_hash").equals(status.path("pair").path("alpha")))
        .filter(chain -> chain.path("activity").asText().equals("agreeing"))
        .anyMatch(chain -> chain.path("committee_size").asInt() == 1);
  }

  private static Check compared(long aheadMillis, long height) {
    long bound = BlockExecutor.MAX_DRIFT_MILLIS;
    return new Check(
        "clock",
        Math.abs(aheadMillis) <= bound ? Answer.OK : Answer.FAILS,
        String.format(
            Locale.ROOT,
            "found %.1f s %s the proposer of block %d, expected at most %.0f s",
            Math.abs(aheadMillis) / MILLIS,
            aheadMillis < 0 ? "behind" : "ahead of",
            height,
            bound / MILLIS));
  }

  /** What both sides will be, by the votes of now; fails when the proposal cannot pass any more. */
  Check split(Hash proposal) {
    Optional<JsonNode> tally = node.find("/v1/proposals/" + proposal.hex() + "/tally");
    return tally
        .map(NodeChecks::split)
        .orElseGet(
            () -> new Check("split", Answer.FAILS, "found a node that runs another chain by now"));
  }

  private static Check split(JsonNode tally) {
    boolean open = tally.path("can_still_pass").asBoolean();
    JsonNode sides = tally.path("tolerates");
    return new Check(
        "split",
        open ? Answer.OK : Answer.FAILS,
        String.format(
            Locale.ROOT,
            "%s; by the votes so far %s stay and tolerate %s, the new chain has %s and tolerates"
                + " %s",
            open ? "can pass" : "cannot pass any more",
            sides.path("staying_members").asText(),
            sides.path("staying").asText(),
            sides.path("new_members").asText(),
            sides.path("new").asText()));
  }
}
