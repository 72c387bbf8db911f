package org.alphadelta.cli.genesis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.operator.founding.AccountsFile;
import org.alphadelta.protocol.genesis.GenesisAccount;
import picocli.CommandLine.Option;

/** A picocli mixin for the accounts of a genesis: inherited, listed, or none. */
final class AccountOptions {
  static final String CHOICES = "--inherit-accounts, --account or --accounts, and --no-accounts";

  /** So many accounts fit in a parameter file, whatever their balances. */
  private static final int MAX_LISTED = 40_000;

  @Option(
      names = "--inherit-accounts",
      description =
          "For an upgrade: each new chain starts with the accounts that its source chain has "
              + "when the upgrade activates (default if that chain is known, except for mainnet).")
  private boolean inherits;

  @Option(
      names = "--account",
      paramLabel = "ADDRESS=CREDITS",
      description =
          "Initial balance of an account, on both chains. In an upgrade, all accounts that are "
              + "not listed are dropped. Can be repeated.")
  private List<String> accounts = new ArrayList<>();

  @Option(
      names = "--accounts",
      paramLabel = "FILE",
      description =
          "File of initial balances: ADDRESS=CREDITS on each line, or CSV with these two columns. "
              + "Empty rows, a header and comments that start with # are ignored. The accounts are "
              + "written to DIR/state, and the genesis holds only their Merkle root and count.")
  private Optional<Path> file = Optional.empty();

  @Option(
      names = "--addresses-of",
      paramLabel = "NETWORK",
      description =
          "The listed accounts have the addresses of this network, such as testnet. Each key keeps its balance under its new address (default: the network of the genesis).")
  private Optional<NetworkId> addressesOf = Optional.empty();

  @Option(names = "--no-accounts", description = "Start without any account.")
  private boolean none;

  /** Returns whether the user has chosen. Fails with exit code 2 if the options contradict. */
  boolean hasExplicitChoice() {
    long chosen =
        Stream.of(inherits, none, file.isPresent() || !accounts.isEmpty()).filter(c -> c).count();
    if (chosen > 1) {
      throw OperatorError.usage("Give only one of " + CHOICES + ".");
    }
    if (addressesOf.isPresent() && file.isEmpty() && accounts.isEmpty()) {
      throw OperatorError.usage("--addresses-of needs --accounts or --account.");
    }
    return chosen == 1;
  }

  /** Returns whether the accounts are inherited. That is the default for a known source. */
  boolean inherits(boolean hasSource) {
    return hasExplicitChoice() ? inherits : hasSource;
  }

  Optional<Path> file() {
    return file;
  }

  /** Returns the network whose prefix the listed addresses must have. */
  NetworkId networkOfAddresses(NetworkId ofGenesis) {
    return addressesOf.orElse(ofGenesis);
  }

  /** Returns the accounts on the command line. Fails with exit code 2 if one is malformed. */
  List<GenesisAccount> parseListedAccounts(NetworkId network) {
    if (accounts.size() > MAX_LISTED) {
      throw OperatorError.usage(
          "--account can be given at most "
              + MAX_LISTED
              + " times. Give more accounts with --accounts FILE.");
    }
    List<GenesisAccount> parsed = new ArrayList<>();
    long sum = 0;
    for (String text : accounts) {
      parsed.add(AccountsFile.parse(networkOfAddresses(network), "--account", text));
      sum = AccountsFile.addBalance(sum, parsed.getLast(), () -> "--account " + text);
    }
    return parsed;
  }
}
