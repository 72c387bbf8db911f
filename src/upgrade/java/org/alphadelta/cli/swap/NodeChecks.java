package org.alphadelta.cli.swap;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.node.api.json.ChainApi.HeaderJson;
import org.alphadelta.node.api.json.ChainApi.KeyJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.GovernanceApi.ToleranceJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.RivalJson;
import org.alphadelta.node.home.PreflightResult.Answer;
import org.alphadelta.node.home.PreflightResult.Check;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.proposal.ProposalLookup;
import org.alphadelta.protocol.ledger.BlockExecutor;

/**
 * The checks of {@code adn upgrade preflight} that need a running node. One compares this machine's
 * clock with those of other validators. Another predicts how the upgrade would divide the
 * validators between the old and the new chains.
 */
final class NodeChecks {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final double MILLIS = 1000.0;

  private final NodeHttpClient node;
  private final InstantSource clock;
  private final Duration patience;

  NodeChecks(NodeHttpClient node, InstantSource clock) {
    this(node, clock, PATIENCE);
  }

  /** Creates checks that wait up to {@code patience} for a new block from another validator. */
  NodeChecks(NodeHttpClient node, InstantSource clock, Duration patience) {
    this.node = node;
    this.clock = clock;
    this.patience = patience;
  }

  /**
   * Compares this machine's clock with the timestamp of the next block from another validator.
   * Honest validators reject a block whose timestamp is too far ahead of their own clock. One
   * proposer may lie, so a difference counts only if more than a third of the committee show it, or
   * if a proposer shows it twice before any other contradicts it.
   */
  Check checkClock() throws InterruptedException {
    StatusJson status = node.get("/v1/node/status", StatusJson.class);
    if (isSoleValidator(status)) {
      return new Check("clock", Answer.OK, "there is no other validator to compare clocks with");
    }
    Optional<Address> self = status.validator().map(KeyJson::address);
    MonotonicClock elapsed = MonotonicClock.system();
    long end = elapsed.millis() + patience.toMillis();
    long seen = node.get("/network/alpha/height/latest", HeadJson.class).height();
    int committee = status.chain(ChainKind.ALPHA).map(chain -> chain.committeeSize()).orElse(0);
    Set<Address> differing = new HashSet<>();
    while (elapsed.millis() < end) {
      Thread.sleep(POLL_INTERVAL);
      long height = node.get("/network/alpha/height/latest", HeadJson.class).height();
      if (height > seen) {
        long now = clock.millis();
        HeaderJson header = fetchAlphaHeader(height);
        if (!self.equals(Optional.of(header.proposer()))) {
          Check check = checkClockOffset(now - header.timeMillis(), height);
          if (check.answer() == Answer.OK) {
            return check;
          }
          if (header.timeMillis() > now && hasEarliestAllowedTime(header, height)) {
            return fetchNodeClockVerdict();
          }
          if (!differing.add(header.proposer())
              || Quorum.exceedsOneThird(differing.size(), committee)) {
            return check;
          }
        }
        seen = height;
      }
    }
    return new Check(
        "clock",
        Answer.NOT_YET,
        "cannot compare clocks: no other validator proposed a block within "
            + patience.toSeconds()
            + " s");
  }

  /** Returns a future height of Alpha with its estimated time. */
  String formatHeight(long height) {
    return new ProposalLookup(node)
        .fetchForecast(node.get("/network/alpha/height/latest", HeadJson.class).height())
        .format(height);
  }

  List<RivalJson> fetchRivals(Hash proposal) {
    return fetchTally(proposal).map(TallyJson::rivals).orElse(List.of());
  }

  private Optional<TallyJson> fetchTally(Hash proposal) {
    return node.getIfFound("/v1/proposals/" + proposal.hex() + "/tally", TallyJson.class);
  }

  private HeaderJson fetchAlphaHeader(long height) {
    return node.get("/network/alpha/block/" + height, BlockJson.class).header();
  }

  /**
   * Returns whether a block has the earliest time that its parent allows. Such a time says nothing
   * about the proposer's clock, which may be far behind it.
   */
  private boolean hasEarliestAllowedTime(HeaderJson header, long height) {
    return height > 1 && header.timeMillis() == fetchAlphaHeader(height - 1).timeMillis() + 1;
  }

  /** Returns the node's own verdict, which rests on the clocks that its peers announce. */
  Check fetchNodeClockVerdict() {
    return node.get("/v1/node/status", StatusJson.class).conditions().stream()
        .filter(one -> one.code().equals(ConditionCode.CLOCK_WRONG.label()))
        .findFirst()
        .map(one -> new Check("clock", Answer.FAILS, one.sentence()))
        .orElse(
            new Check("clock", Answer.OK, "the node reports no difference from its peers' clocks"));
  }

  /** Returns whether this validator is the only member of its Alpha committee. */
  private static boolean isSoleValidator(StatusJson status) {
    return status
        .chain(ChainKind.ALPHA)
        .filter(chain -> !chain.role().equals("observer") && chain.committeeSize() == 1)
        .isPresent();
  }

  private static Check checkClockOffset(long aheadMillis, long height) {
    long bound = BlockExecutor.MAX_DRIFT_MILLIS;
    return new Check(
        "clock",
        Math.abs(aheadMillis) <= bound ? Answer.OK : Answer.FAILS,
        String.format(
            Locale.ROOT,
            "this clock is %.1f s %s the proposer of block %d (limit: %.0f s)",
            Math.abs(aheadMillis) / MILLIS,
            aheadMillis < 0 ? "behind" : "ahead of",
            height,
            bound / MILLIS));
  }

  /**
   * Reports how many validators the old and the new chains would have if the upgrade happened with
   * the current votes, and how many faults each could tolerate. The check fails if the proposal can
   * no longer be approved.
   */
  Check checkCommitteeSplit(Hash proposal, Answer forOtherChains) {
    return fetchTally(proposal)
        .map(NodeChecks::checkCommitteeSplit)
        .orElseGet(
            () ->
                new Check(
                    "split",
                    forOtherChains,
                    "the node's current chain does not have this proposal"));
  }

  private static Check checkCommitteeSplit(TallyJson tally) {
    boolean open = tally.canStillPass();
    ToleranceJson sides = tally.tolerates();
    return new Check(
        "split",
        open ? Answer.OK : Answer.FAILS,
        String.format(
            Locale.ROOT,
            "%s; with the current votes, the source chain keeps %s validators (faults "
                + "tolerated: %s) and the target chain has %s (faults tolerated: %s), of which %s are committed",
            open ? "can pass" : "can no longer pass",
            sides.stayingMembers(),
            sides.staying(),
            sides.newMembers(),
            sides.target(),
            tally.committed().size()));
  }
}
