package org.alphadelta.node.swap;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.journal.Obstacle;

/** Describes the state of an upgrade and its next step for users. */
public final class UpgradeStatusText {
  private UpgradeStatusText() {}

  public static String describe(Upgrade upgrade) {
    Optional<Obstacle> obstacle = upgrade.obstacle();
    if (obstacle.isPresent()) {
      return (upgrade.step().isActivated() ? "Activated, then blocked: " : "Preflight failed: ")
          + obstacle.get().sentence()
          + ".";
    }
    String target = upgrade.target().toString();
    boolean inherits =
        upgrade.certificate().filter(c -> c.terms().alphaHeader().inheritsAccounts()).isPresent();
    String runs = inherits ? "runs as soon as it has its inherited accounts" : "is running";
    return switch (upgrade.step()) {
      case ANNOUNCED -> "The proposal is known but has not been checked yet.";
      case PREFLIGHTED ->
          lenientFormat(
              "Both genesis blocks match the proposal; %s is due at height %s if the chain"
                  + " approves.",
              target, upgrade.activationHeight());
      case ACTIVATED ->
          lenientFormat(
              "The chain approved the upgrade at height %s; rebuilding the genesis of %s.",
              upgrade.activationHeight(), target);
      case ALPHA_GENESIS_VERIFIED ->
          upgrade.isMainnetHandover() && !upgrade.sourceClosed()
              ? "The genesis of " + target + " is verified; waiting for the old Delta to close."
              : "The genesis of " + target + " is verified; preparing its directory.";
      case ALPHA_STARTED ->
          lenientFormat(
              "Alpha of %s %s; Delta starts after Alpha height %s.",
              target, runs, upgrade.terms().deltaMinAlphaBlocks());
      case ALPHA_STABLE -> "Alpha of " + target + " is stable; checking Delta's genesis.";
      case DELTA_GENESIS_VERIFIED -> "Delta's genesis is verified; starting Delta.";
      case DELTA_STARTED -> "Delta of " + target + " " + runs + "; waiting for its first block.";
      case COMPLETED ->
          target
              + " is running"
              + (upgrade.sourceClosed()
                  ? "; the old chains are closed."
                  : "; the old Delta is still closing.");
      case HANDED_OVER ->
          lenientFormat(
              "Handed over to the %s build, which takes over by itself unless ADN_BUILD is set.",
              upgrade.target().network());
    };
  }
}
