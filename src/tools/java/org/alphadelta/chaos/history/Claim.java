package org.alphadelta.chaos.history;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.FromBlock;

/**
 * What an event of a journal asserts. It has no hashes of records and no paths, which differ in a
 * replay. Every {@code millis} is the writer's clock on the history's time axis.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "claim")
public sealed interface Claim {
  record Started(String build, String version, String lastEnd) implements Claim {}

  record Stopped(int exitCode, String reason) implements Claim {}

  /** A restore, recovery or move, such as "moved home". */
  record Maintained(long millis, String what) implements Claim {}

  /** A changing request at the admin port. */
  record Requested(long millis, String operation) implements Claim {}

  record ConditionStarted(long millis, String code, String subject) implements Claim {}

  /** {@code lastedMillis} is 0 if the process ended before the condition did. */
  record ConditionEnded(long millis, String code, String subject, long lastedMillis)
      implements Claim {}

  /** {@code own} is false for the absence of another validator. */
  record Missed(
      ChainName chain, PublicKey validator, long first, long last, long count, boolean own)
      implements Claim {}

  /** The time since 1970 that an event of this kind gives a block, or 0 if it gives none. */
  record BlockTime(String kind, FromBlock.Place place, long blockMillis) implements Claim {}
}
