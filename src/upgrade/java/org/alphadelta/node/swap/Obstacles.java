package org.alphadelta.node.swap;

import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.journal.Obstacle.Kind;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisDifference;
import org.alphadelta.protocol.ledger.BlockExecutor;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;

/** Finds and words the reasons for which an upgrade is blocked. */
final class Obstacles {
  private Obstacles() {}

  static Obstacle ofMissingParameters(ChainKind chain, Cid cid) {
    return Obstacle.of(Kind.PARAMETERS_MISSING, chain + " parameters", "no file", cid.toString());
  }

  /**
   * Creates the obstacle for a genesis parameter file that is present, but whose separately stored
   * list of accounts is incomplete. The node handles this like a missing parameter file and fetches
   * the rest from peers.
   */
  static Obstacle ofMissingAccounts(ChainKind chain, Cid cid, AccountsRoot accounts) {
    return Obstacle.of(
        Kind.PARAMETERS_MISSING,
        chain + " parameters",
        "an incomplete copy of " + accounts,
        cid.toString());
  }

  static Obstacle ofDamagedParameters(ChainKind chain, Cid cid, String reason) {
    return Obstacle.of(
        Kind.PARAMETERS_DAMAGED,
        chain + " parameters",
        "a damaged file (" + reason + ")",
        cid.toString());
  }

  static Obstacle ofMalformedParameters(ChainKind chain, String found) {
    return Obstacle.of(
        Kind.PARAMETERS_MALFORMED, chain + " parameters", found, "genesis parameters of " + chain);
  }

  static Obstacle ofInvalidGenesis(Rejection rejection) {
    return rejection instanceof GenesisDifference field
        ? ofGenesisMismatch(field.kind(), field.field(), field.is(), field.expected())
        : Obstacle.of(
            Kind.GENESIS_IMPOSSIBLE, rejection.code(), rejection.found(), rejection.expected());
  }

  /** Creates the obstacle for new chains whose version of the rules this build lacks. */
  static Obstacle ofUnknownRules(Rejection unknown) {
    return Obstacle.of(Kind.OTHER_BUILD, "build", unknown.message(), "");
  }

  static Obstacle ofGenesisMismatch(ChainKind chain, String field, String is, String wanted) {
    return Obstacle.of(Kind.GENESIS_DIFFERS, chain + " " + field, is, wanted);
  }

  static Obstacle ofConflictingAttestation(GenesisPairId earlier, GenesisPairId wanted) {
    return Obstacle.of(Kind.OTHER_ATTESTED, "attestation", earlier.toString(), wanted.toString());
  }

  static Obstacle ofAwaitedSigner(String reason) {
    return Obstacle.of(Kind.SIGNER_AWAITED, "attestation", reason.replaceFirst("\\.$", ""), "");
  }

  /**
   * Creates the obstacle for new chains on which the validator may have signed before a recovery.
   */
  static Obstacle ofRecoveryNeeded(GenesisPairId target) {
    return Obstacle.of(
        Kind.RECOVERY_NEEDED,
        "signing state",
        "no record of what this validator has signed on " + target,
        "'adn signer recover' with a node of those chains, while this node is stopped");
  }

  /**
   * Creates the obstacle for a failed disk. An obstacle is public, so it has neither the home's
   * path nor the system's message.
   */
  static Obstacle ofDiskFailure(HomeLayout home, DiskFailure failure) {
    return Obstacle.of(
        Kind.DISK_FAILED,
        failure.operation() + " " + home.relativePathForDisplay(failure.file()),
        failure.kind().toString(),
        "a writable disk with free space and free inodes");
  }

  /**
   * Creates the obstacle for too little disk space. Its text omits the current free space, because
   * a text that changed on every check would be written to the journal each time.
   */
  static Obstacle ofLowDiskSpace(long neededMib) {
    return Obstacle.of(
        Kind.DISK_FAILED,
        "chains",
        "too little free space",
        neededMib + " MiB for the accounts of the new genesis");
  }

  /**
   * If the upgrade is blocked by a missing or damaged parameter file, returns that file's content
   * id so that it can be fetched from peers.
   */
  static Optional<Cid> findMissingFile(Obstacle obstacle) {
    return switch (obstacle.kind()) {
      case PARAMETERS_MISSING, PARAMETERS_DAMAGED -> Optional.of(Cid.parse(obstacle.expected()));
      case PARAMETERS_MALFORMED,
          GENESIS_DIFFERS,
          GENESIS_IMPOSSIBLE,
          OTHER_ATTESTED,
          DISK_FAILED,
          OTHER_BUILD,
          CLOCK_WRONG,
          SIGNER_AWAITED,
          RECOVERY_NEEDED ->
          Optional.empty();
    };
  }

  /**
   * Returns an obstacle if this build of adn cannot run the network that an upgrade leads to.
   * Mainnet is never an obstacle here, because the node exits at the end of that upgrade and the
   * mainnet build continues.
   */
  static Optional<Obstacle> checkRunningBuild(Predicate<NetworkId> runs, GenesisPairId target) {
    return runs.test(target.network()) || Upgrade.isMainnetHandover(target)
        ? Optional.empty()
        : Optional.of(
            Obstacle.of(
                Kind.OTHER_BUILD,
                "build",
                "a build that cannot run the target",
                "a build for " + target.network() + " to be started on this home"));
  }

  /**
   * Returns an obstacle if this machine's clock is so far off that this validator and the others
   * would reject each other's blocks.
   */
  static Optional<Obstacle> checkClock(long aheadMillis) {
    if (Math.abs(aheadMillis) <= BlockExecutor.MAX_DRIFT_MILLIS) {
      return Optional.empty();
    }
    // The text omits the exact difference, or every check would journal a new obstacle.
    return Optional.of(
        Obstacle.of(
            Kind.CLOCK_WRONG,
            "clock of this machine",
            "a time " + (aheadMillis < 0 ? "behind" : "ahead of") + " other validators",
            "at most " + BlockExecutor.MAX_DRIFT_MILLIS + " ms from them"));
  }

  /**
   * Returns a reason to block an upgrade if no installed build of adn can run the network that it
   * leads to. For mainnet, the launcher that started this node (if any) must have the mainnet jar.
   * Any other network must be supported by this build.
   */
  static Optional<Obstacle> checkInstalledBuilds(
      Predicate<NetworkId> runs, Optional<Launcher> launcher, GenesisPairId target) {
    return Upgrade.isMainnetHandover(target)
        ? launcher
            .flatMap(script -> script.findMissingJar(BuildInfo.Kind.MAINNET))
            .map(
                jar ->
                    Obstacle.of(
                        Kind.OTHER_BUILD,
                        "build",
                        "no mainnet/adn.jar beside the launcher",
                        "the mainnet build"))
        : checkRunningBuild(runs, target);
  }
}
