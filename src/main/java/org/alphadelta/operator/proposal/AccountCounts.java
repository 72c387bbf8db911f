package org.alphadelta.operator.proposal;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi.SupplyJson;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.AccountTotals;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;

/**
 * Finds the number of accounts and the supply of a running chain or of a genesis. A result is empty
 * if its source is missing, or if the count takes longer than {@code patience}.
 *
 * @param node a node that runs the chains
 * @param states the directories that may hold the separately stored accounts of a genesis
 */
public record AccountCounts(Optional<NodeHttpClient> node, List<Path> states, Duration patience) {
  /** The patience of a command whose purpose is to show the numbers. */
  public static final Duration THOROUGH = Duration.ofMinutes(2);

  /** The patience of a command that has to keep up with the chain's deadlines. */
  public static final Duration BRIEF = Duration.ofSeconds(1);

  /** Asks the node. Each request makes it continue its count. */
  public Optional<SupplyJson> fetchSupply(ChainId chain) {
    String path =
        "/" + chain.network() + "/" + chain.kind() + "/supply?generation=" + chain.generation();
    long began = MonotonicClock.system().nanos();
    do {
      try {
        return node.flatMap(client -> client.getIfFound(path, SupplyJson.class))
            .filter(supply -> supply.chain().genesisHash().equals(chain.genesis()));
      } catch (OperatorError failure) {
        if (!failure.hasCode(SupplyJson.COUNTING)) {
          break;
        }
      }
    } while (hasTimeLeft(began));
    return Optional.empty();
  }

  /**
   * Adds up the accounts that each genesis lists or stores. Inherited accounts are unknown. A tree
   * that Alpha and Delta share is read once.
   */
  public List<Optional<AccountTotals>> sumGenesisAccounts(List<GenesisParameters> chains) {
    Map<AccountsRoot, Optional<AccountTotals>> trees = new HashMap<>();
    return Json.mapList(
        chains,
        chain ->
            chain.stored().isPresent()
                ? trees.computeIfAbsent(chain.stored().get(), this::sumStored)
                : sumListed(chain));
  }

  private static Optional<AccountTotals> sumListed(GenesisParameters parameters) {
    if (parameters.inherits()) {
      return Optional.empty();
    }
    return Optional.of(
        parameters.accounts().stream()
            .map(account -> AccountTotals.of(account.balance()))
            .reduce(AccountTotals.NONE, AccountTotals::plus));
  }

  private Optional<AccountTotals> sumStored(AccountsRoot accounts) {
    return states.stream()
        .map(directory -> new StateFiles(new FileDisk(), directory))
        .flatMap(files -> sumStored(files, accounts).stream())
        .findFirst();
  }

  private Optional<AccountTotals> sumStored(StateFiles files, AccountsRoot accounts) {
    long began = MonotonicClock.system().nanos();
    Optional<StateOutline> outline = files.readOutline(accounts.root());
    if (outline.isEmpty()) {
      return Optional.empty();
    }
    AccountTotals sum = AccountTotals.NONE;
    for (StatePart part : outline.get().parts()) {
      if (sum.accounts() > 0 && part.entries() > 0 && !hasTimeLeft(began)) {
        return Optional.empty();
      }
      Optional<AccountTotals> more =
          files
              .readChunk(part)
              .filter(chunk -> part.check(chunk) instanceof StatePart.Content.Right)
              .flatMap(AccountCounts::sum);
      if (more.isEmpty()) {
        return Optional.empty();
      }
      sum = sum.plus(more.get());
    }
    return Optional.of(sum);
  }

  private static Optional<AccountTotals> sum(StateChunk chunk) {
    List<StateChunk.Entry> accounts =
        chunk.entries().stream().filter(entry -> !Receipt.isTreeKey(entry.key())).toList();
    return Optional.of(
            accounts.stream()
                .flatMap(entry -> Account.CODEC.decode(entry.value()).toOptional().stream())
                .map(account -> AccountTotals.of(account.balance()))
                .reduce(AccountTotals.NONE, AccountTotals::plus))
        .filter(totals -> totals.accounts() == accounts.size());
  }

  private boolean hasTimeLeft(long beganNanos) {
    return MonotonicClock.system().nanos() - beganNanos < patience.toNanos();
  }
}
