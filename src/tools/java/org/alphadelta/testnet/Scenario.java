package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.Progression;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Postgres;
import picocli.CommandLine.Option;

/**
 * Options for the networks of a run, the size of its first committee, and how that votes. A mixin.
 */
final class Scenario {
  private static final int LEAST_VALIDATORS = 4;

  /** Each is a process, and one machine runs them all. */
  private static final int MOST_VALIDATORS = 16;

  private static final int VALIDATORS = 5;
  private static final int MORE_VALIDATORS = 7;

  @Option(
      names = "--from",
      paramLabel = "NETWORK",
      description =
          "The network whose upgrade is run: testnet or devnet (default: ${DEFAULT-VALUE}).")
  private NetworkId from = NetworkId.TESTNET;

  @Option(
      names = "--to",
      paramLabel = "NETWORK",
      description =
          "The network that it becomes; for mainnet the mainnet build takes over (default:"
              + " ${DEFAULT-VALUE}).")
  private NetworkId to = NetworkId.TESTNET;

  @Option(
      names = "--validators",
      paramLabel = "M",
      description = "Size of the first committee (default: 5; 7 with --stay or --late).")
  private Optional<Integer> validators = Optional.empty();

  @Option(
      names = "--stay",
      paramLabel = "N",
      description =
          "How many vote No and keep the old chains; with 0 these are concluded (default: 1).")
  private Optional<Integer> staying = Optional.empty();

  @Option(
      names = "--one-short",
      description = "One Yes less than approval needs: nothing may change.")
  private boolean oneShort;

  @Option(
      names = "--late",
      description =
          "Validators are off during the upgrade, one is restored from an old backup, and an"
              + " observer comes later. With --to mainnet nobody stays, and only archives have the"
              + " old chains.")
  private boolean late;

  @Option(
      names = "--cluster",
      description =
          "The first validator runs on three machines with a PostgreSQL; the one that signs is"
              + " killed after the votes, and the next one during the swap.")
  private boolean cluster;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "A setting of every node, as 'adn init' takes it; may be repeated.")
  private List<String> settings = List.of();

  /** What every home is configured with. */
  List<String> settings() {
    return settings;
  }

  /** Whether the first validator has several machines. */
  boolean cluster() {
    return cluster;
  }

  /** Whether some nodes miss the upgrade and come back. */
  boolean late() {
    return late;
  }

  /** The generation that the run begins with. */
  Generation source() {
    return new Generation(from, 0);
  }

  /** The generation that the proposal asks for. */
  Generation target() {
    return new Generation(to, to == from ? 1 : 0);
  }

  /** Whether another build takes over. */
  boolean endsInMainnet() {
    return to == NetworkId.MAINNET;
  }

  int size() {
    if (late && endsInMainnet()) {
      return validators.orElse(LEAST_VALIDATORS);
    }
    return validators.orElse(staying.isPresent() || late ? MORE_VALIDATORS : VALIDATORS);
  }

  /** How many vote No. */
  private int stay() {
    return staying.orElse(late && endsInMainnet() ? 0 : 1);
  }

  Validators validators() {
    int stay = stay();
    if (late) {
      return Validators.of(size(), stay).withObserver();
    }
    return oneShort ? Validators.oneShort(size(), stay) : Validators.of(size(), stay);
  }

  /** Contradictions, one line each. */
  List<String> impossible() {
    List<String> lines = new ArrayList<>(cluster ? noCluster() : List.of());
    if (from == NetworkId.MAINNET) {
      lines.add("--from: found " + from + ", which has no successor, expected testnet or devnet");
    } else if (!Progression.allows(from, 0, to, target().number())) {
      lines.add("--to: found " + to + ", expected " + from + " or a network that follows it");
    }
    if (size() < LEAST_VALIDATORS || size() > MOST_VALIDATORS) {
      lines.add(
          "--validators: found "
              + size()
              + ", expected "
              + LEAST_VALIDATORS
              + " to "
              + MOST_VALIDATORS);
      return lines;
    }
    int fewest = endsInMainnet() ? LEAST_VALIDATORS : MORE_VALIDATORS;
    int staysWhenLate = endsInMainnet() ? 0 : 1;
    if (late && (oneShort || stay() != staysWhenLate || size() < fewest)) {
      lines.add(
          "--late: found it with other options, expected an upgrade of "
              + fewest
              + " or more validators with "
              + staysWhenLate
              + " that stay");
    }
    int most = size() - Validators.LEAST_LEAVERS - (oneShort ? 1 : 0);
    int stay = stay();
    if (stay < 0 || stay > most) {
      lines.add(
          "--stay: found "
              + stay
              + " of "
              + size()
              + ", expected 0 to "
              + most
              + ", because "
              + Validators.LEAST_LEAVERS
              + " or more start the new chains");
    }
    return lines;
  }

  private List<String> noCluster() {
    if (late || oneShort || endsInMainnet()) {
      return List.of(
          "--cluster: found it with --late, --one-short or --to mainnet, expected an upgrade that"
              + " ends in a swap");
    }
    return Postgres.programs().isPresent()
        ? List.of()
        : List.of(
            "--cluster: found no PostgreSQL in /usr/lib/postgresql, expected Debian's package"
                + " postgresql");
  }
}
