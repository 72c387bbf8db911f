package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.Progression;
import picocli.CommandLine.Option;

/**
 * The command-line options that define a test run: the networks before and after the upgrade, the
 * number of validators, and how they vote.
 */
final class MissionFlags {
  private static final int MIN_VALIDATORS = 4;

  /** The maximum number of validators. It is low because each is a process on this machine. */
  private static final int MAX_VALIDATORS = 16;

  /** The Yes voters must be a quorum of the new chains before the newcomer has joined. */
  private static final int MIN_LEAVERS = 3;

  private static final int VALIDATORS = 5;
  private static final int MORE_VALIDATORS = 7;

  @Option(
      names = "--from",
      paramLabel = "NETWORK",
      description = "Network to upgrade: testnet or devnet (default: ${DEFAULT-VALUE}).")
  NetworkId from = NetworkId.TESTNET;

  @Option(
      names = "--to",
      paramLabel = "NETWORK",
      description =
          "Network to upgrade to. For mainnet, the upgraded nodes exit and are restarted "
              + "with the mainnet build of adn (default: ${DEFAULT-VALUE}).")
  NetworkId to = NetworkId.TESTNET;

  @Option(
      names = "--validators",
      paramLabel = "M",
      description =
          "Number of validators before the upgrade (default: 5; 7 with --stay or --late).")
  private Optional<Integer> validators = Optional.empty();

  @Option(
      names = "--stay",
      paramLabel = "N",
      description =
          "Number of validators that vote No on the upgrade and keep running the old "
              + "chains. With 0, the old chains end (default: 1).")
  private Optional<Integer> staying = Optional.empty();

  @Option(
      names = "--one-short",
      description =
          "Cast one Yes vote fewer than approval requires, and check that no upgrade " + "happens.")
  boolean oneShort;

  @Option(
      names = "--late",
      description =
          "Keep some validators offline during the upgrade, restore one validator from an "
              + "old backup, and add a non-signing node afterwards. With --to mainnet, only "
              + "read-only archive nodes still serve the old chains.")
  boolean late;

  @Option(
      names = "--cluster",
      description =
          "Run the first validator on three machines with PostgreSQL. The signing machine "
              + "is killed after the votes, and the machine that takes over is killed while it "
              + "switches to the new chains.")
  boolean cluster;

  @Option(
      names = "--remote-signer",
      description =
          "Keep the first validator's key in SoftHSM, behind 'adn signer serve'. Its transfers and "
              + "votes are approved at the signer, which is also killed and restarted.")
  boolean remoteSigner;

  @Option(
      names = "--change-validators",
      description =
          "Grow a network from one validator to four, rotate a key, remove the founder, upgrade, and add a node that trusts only the founder. With --from mainnet, the nodes run the mainnet build and do not upgrade.")
  boolean changeValidators;

  @Option(
      names = "--listed-accounts",
      description =
          "Let the new genesis list its own accounts, so that the old balances are lost "
              + "(default: the new chains inherit all accounts).")
  boolean listedAccounts;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Configuration setting for every node, as in 'adn init'. May be repeated.")
  List<String> settings = List.of();

  /**
   * Returns whether the test run upgrades to mainnet, in which case the mainnet build takes over
   * the nodes.
   */
  boolean endsInMainnet() {
    return to == NetworkId.MAINNET;
  }

  int size() {
    if (changeValidators || (late && endsInMainnet())) {
      return validators.orElse(MIN_VALIDATORS);
    }
    return validators.orElse(staying.isPresent() || late ? MORE_VALIDATORS : VALIDATORS);
  }

  /** Returns the number of validators that vote No. */
  int stay() {
    return staying.orElse(late && endsInMainnet() ? 0 : 1);
  }

  /** Returns one error line for each invalid or contradictory option. */
  List<String> impossible() {
    if (changeValidators) {
      return noChanges();
    }
    List<String> lines = new ArrayList<>();
    if (cluster && (late || oneShort || endsInMainnet())) {
      lines.add("--cluster cannot be combined with --late, --one-short or --to mainnet.");
    }
    if (from == NetworkId.MAINNET) {
      lines.add("--from: " + from + " has no successor. Choose testnet or devnet.");
    } else if (!Progression.allows(from, 0, to, to == from ? 1 : 0)) {
      lines.add("--to: found " + to + ", expected " + from + " or a network that follows it");
    }
    if (size() < MIN_VALIDATORS || size() > MAX_VALIDATORS) {
      lines.add(
          "--validators: found "
              + size()
              + ", expected "
              + MIN_VALIDATORS
              + " to "
              + MAX_VALIDATORS);
      return lines;
    }
    int fewest = endsInMainnet() ? MIN_VALIDATORS : MORE_VALIDATORS;
    int staysWhenLate = endsInMainnet() ? 0 : 1;
    if (late && (oneShort || stay() != staysWhenLate || size() < fewest)) {
      lines.add(
          "--late needs at least "
              + fewest
              + " validators and --stay "
              + staysWhenLate
              + ", and cannot be combined with --one-short.");
    }
    int most = size() - MIN_LEAVERS - (oneShort ? 1 : 0);
    int stay = stay();
    if (stay < 0 || stay > most) {
      lines.add(
          "--stay: found "
              + stay
              + " of "
              + size()
              + ", expected 0 to "
              + most
              + ", because at least "
              + MIN_LEAVERS
              + " validators must move to the target chains");
    }
    return lines;
  }

  private List<String> noChanges() {
    if (cluster
        || remoteSigner
        || late
        || oneShort
        || listedAccounts
        || validators.isPresent()
        || staying.isPresent()) {
      return List.of(
          "--change-validators has its own validators and votes. Of the scenario's options, it takes only --from and --set.");
    }
    return to == NetworkId.TESTNET || to == from
        ? List.of()
        : List.of(
            "--change-validators cannot upgrade to "
                + to
                + ". To run it on that network, use --from "
                + to
                + ".");
  }
}
