package org.alphadelta.node.chain.monitor;

import java.time.Duration;
import java.util.Optional;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.log.LogCode;

/** Sums up what one chain does in a minute. Times are in monotonic milliseconds. */
public final class ChainSummary {
  static final long EVERY_MILLIS = Duration.ofMinutes(1).toMillis();

  /** What happened since the last summary, and the height that the chain has reached. */
  public record Minute(long height, long blocks, long transactions, long highestRound) {
    public void log(ChainId chain, Activity activity, int validators) {
      LogCode.CHAIN_SUMMARY
          .with("chain", chain.kind())
          .with("network", chain.network())
          .with("generation", chain.generation())
          .with("height", height)
          .with("blocks", blocks)
          .with("transactions", transactions)
          .with("highest_round", highestRound)
          .with("validators", validators)
          .with("activity", activity)
          .log(
              "{} g{}: {} at height {}, validators {}; last minute: blocks {}, transactions {}, highest round {}",
              chain.kind(),
              chain.generation(),
              activity,
              height,
              validators,
              blocks,
              transactions,
              highestRound);
    }
  }

  private long sinceMillis;
  private long sinceHeight;
  private long transactions;
  private long highestRound;

  public ChainSummary(long nowMillis, long height) {
    this.sinceMillis = nowMillis;
    this.sinceHeight = height;
  }

  public void addTransactions(int count) {
    transactions += count;
  }

  /**
   * Notes the chain's position, and returns a summary once a minute. A chain that this node no
   * longer runs has none, unless it has still made blocks in that minute.
   */
  public Optional<Minute> summarizeIfDue(
      long nowMillis, long height, long round, Activity activity) {
    highestRound = Math.max(highestRound, round);
    if (nowMillis - sinceMillis < EVERY_MILLIS) {
      return Optional.empty();
    }
    Minute minute = new Minute(height, height - sinceHeight, transactions, highestRound);
    sinceMillis = nowMillis;
    sinceHeight = height;
    transactions = 0;
    highestRound = 0;
    boolean isOver = activity == Activity.STOPPED || activity == Activity.ARCHIVED;
    return isOver && minute.blocks() == 0 ? Optional.empty() : Optional.of(minute);
  }
}
