package org.alphadelta.node.swap;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.node.swap.ChainSwapEvent.Blocked;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisDifference;
import org.alphadelta.protocol.ledger.BlockExecutor;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The reason why an upgrade is blocked until the operator acts.
 *
 * @param subject the affected field, file or operation, such as {@code alpha state_root}
 */
@Encoded(maxBytes = Blocked.MAX_BYTES)
public record Obstacle(
    @Field(1) Kind kind,
    @Field(2) String subject,
    @Field(3) String found,
    @Field(4) String expected)
    implements Canonical, Rejection {
  /**
   * The maximum length in characters of {@code subject}, {@code found} and {@code expected}. {@link
   * #of} truncates longer texts.
   */
  private static final int MAX_CHARACTERS = 500;

  /**
   * The reasons for which an upgrade can be blocked. Their numbers are stored in the journal and
   * must not change.
   */
  public enum Kind implements Numbered {
    PARAMETERS_MISSING(1, "parameters-missing"),
    PARAMETERS_DAMAGED(2, "parameters-damaged"),
    PARAMETERS_MALFORMED(3, "parameters-malformed"),
    GENESIS_DIFFERS(4, "genesis-differs"),
    GENESIS_IMPOSSIBLE(5, "genesis-impossible"),
    OTHER_ATTESTED(6, "other-genesis-attested"),
    DISK_FAILED(7, "disk-failed"),
    OTHER_BUILD(8, "other-build"),
    CLOCK_WRONG(9, "clock-wrong"),
    SIGNER_AWAITED(10, "signer-awaited"),
    RECOVERY_NEEDED(11, "recovery-needed");

    public static final FieldType<Kind> TYPE = Numbered.type("obstacle", Kind.class);

    private final int number;
    private final String label;

    Kind(int number, String label) {
      this.number = number;
      this.label = label;
    }

    @Override
    public int number() {
      return number;
    }

    public String label() {
      return label;
    }
  }

  public Obstacle {
    for (String text : List.of(subject, found, expected)) {
      checkArgument(
          text.length() <= MAX_CHARACTERS,
          "an obstacle's text can have at most %s characters, found %s",
          MAX_CHARACTERS,
          text.length());
    }
  }

  static Obstacle of(Kind kind, String subject, String found, String expected) {
    return new Obstacle(kind, truncate(subject), truncate(found), truncate(expected));
  }

  static Obstacle ofMissingParameters(ChainKind chain, Cid cid) {
    return of(Kind.PARAMETERS_MISSING, chain + " parameters", "no file", cid.toString());
  }

  /**
   * Creates the obstacle for a genesis parameter file that is present, but whose separately stored
   * list of accounts is incomplete. The node handles this like a missing parameter file and fetches
   * the rest from peers.
   */
  static Obstacle ofMissingAccounts(ChainKind chain, Cid cid, AccountsRoot accounts) {
    return of(
        Kind.PARAMETERS_MISSING,
        chain + " parameters",
        "an incomplete copy of " + accounts,
        cid.toString());
  }

  static Obstacle ofDamagedParameters(ChainKind chain, Cid cid, String reason) {
    return of(
        Kind.PARAMETERS_DAMAGED,
        chain + " parameters",
        "a damaged file (" + reason + ")",
        cid.toString());
  }

  static Obstacle ofMalformedParameters(ChainKind chain, String found) {
    return of(
        Kind.PARAMETERS_MALFORMED, chain + " parameters", found, "genesis parameters of " + chain);
  }

  static Obstacle ofInvalidGenesis(Rejection rejection) {
    return rejection instanceof GenesisDifference field
        ? ofGenesisMismatch(field.kind(), field.field(), field.is(), field.expected())
        : of(Kind.GENESIS_IMPOSSIBLE, rejection.code(), rejection.found(), rejection.expected());
  }

  /** Creates the obstacle for new chains whose version of the rules this build lacks. */
  static Obstacle ofUnknownRules(Rejection unknown) {
    return of(Kind.OTHER_BUILD, "build", unknown.message(), "");
  }

  static Obstacle ofGenesisMismatch(ChainKind chain, String field, String is, String wanted) {
    return of(Kind.GENESIS_DIFFERS, chain + " " + field, is, wanted);
  }

  static Obstacle ofConflictingAttestation(GenesisPairId earlier, GenesisPairId wanted) {
    return of(Kind.OTHER_ATTESTED, "attestation", earlier.toString(), wanted.toString());
  }

  static Obstacle ofAwaitedSigner(String reason) {
    return of(Kind.SIGNER_AWAITED, "attestation", reason.replaceFirst("\\.$", ""), "");
  }

  /**
   * Creates the obstacle for new chains on which the validator may have signed before a recovery.
   */
  static Obstacle ofRecoveryNeeded(GenesisPairId target) {
    return of(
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
    return of(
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
    return of(
        Kind.DISK_FAILED,
        "chains",
        "too little free space",
        neededMib + " MiB for the accounts of the new genesis");
  }

  /**
   * If the upgrade is blocked by a missing or damaged parameter file, returns that file's content
   * id so that it can be fetched from peers.
   */
  Optional<Cid> missingFile() {
    return switch (kind) {
      case PARAMETERS_MISSING, PARAMETERS_DAMAGED -> Optional.of(Cid.parse(expected));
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
            of(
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
        of(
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
                    of(
                        Kind.OTHER_BUILD,
                        "build",
                        "no mainnet/adn.jar beside the launcher",
                        "the mainnet build"))
        : checkRunningBuild(runs, target);
  }

  @Override
  public String code() {
    return kind.label();
  }

  @Override
  public String sentence() {
    return kind.label() + " at " + subject + ": " + Rejection.describe(found, expected);
  }

  private static String truncate(String text) {
    return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS);
  }
}
