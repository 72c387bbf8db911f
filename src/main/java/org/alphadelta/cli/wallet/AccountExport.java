package org.alphadelta.cli.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.cli.StandardOutput;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.HomeStanding;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.operator.founding.ExportCheck;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.conversion.AnyStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn account export}: prints all balances of a chain at one height.
 *
 * <p>A running node holds LevelDB's lock and prunes old states, so the command opens a copy of the
 * store. The copy shares the store's tables through hard links where it can.
 */
@Command(
    name = "export",
    description = {
      "Print all balances of a chain, as the ADDRESS=CREDITS lines that 'adn genesis create "
          + "--accounts' reads.",
      "The node may be running or stopped. Its home is trusted: no signature is verified. Sequence numbers appear only under -o json."
    },
    footer = {
      "  adn account export --home node1",
      "  adn account export --home node1 --chain delta --for-network mainnet"
    })
final class AccountExport extends AdnCommand {
  /** Output is written, and checked for errors, in pieces of this many characters. */
  private static final int PIECE = 64 * 1024;

  @Mixin private final HomeOption home = new HomeOption();

  @Option(names = "--chain", paramLabel = "alpha|delta", description = "Chain (default: alpha).")
  private ChainKind chain = ChainKind.ALPHA;

  @Option(
      names = "--height",
      paramLabel = "HEIGHT",
      description =
          "Export the balances after this block (default: the latest). A node keeps the last "
              + "adn.state.keep-heights.")
  private Optional<Long> height = Optional.empty();

  @Option(
      names = "--generation",
      paramLabel = "NUMBER",
      description = "Generation of the chain, for balances from before an upgrade.")
  private Optional<Integer> generation = Optional.empty();

  @Option(
      names = "--for-network",
      paramLabel = "NETWORK",
      description = "Write the addresses of the same keys on this network, for its genesis.")
  private Optional<NetworkId> forNetwork = Optional.empty();

  private final StringBuilder unwritten = new StringBuilder();
  private long count;
  private long supply;

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    HomeView view = new HomeView(home.requireHome());
    GenesisPair pair = selectPair(view);
    if (view.isDropped(pair.id())) {
      throw OperatorError.no(
          "This node has dropped the chains of " + pair.id() + ". Use a node that keeps them.");
    }
    if (!view.hasStore(pair.id(), chain)) {
      throw notStartedError();
    }
    if (height.isEmpty()
        && generation.isEmpty()
        && new HomeStanding(view, pair, context()).read(chain) == ChainStanding.LEFT) {
      throw OperatorError.no(
          lenientFormat(
              "An upgrade has replaced the chains of %s, so it has no current balances. Run 'adn upgrade follow', or stay by setting adn.genesis.follow to chain. For the old balances, add --generation %s.",
              home.path(), pair.id().generation()));
    }
    progress().showActivity("Reading the block store");
    // No other place is sure to be on the store's volume, where the copy consists of hard links.
    try (ScratchFolder scratch =
            ScratchFolder.createPreferablyIn(view.home().blocks(pair.id(), chain));
        LevelBlockStore store =
            AnyStore.openCopy(
                view.home().blocks(pair.id(), chain),
                scratch.path().resolve("blocks"),
                Retention.STANDARD)) {
      long at = height.orElse(store.height());
      ChainState state = readState(store, pair.of(chain), at);
      progress().erase();
      store
          .splitProof()
          .filter(split -> split.isBefore(at))
          .ifPresent(
              split ->
                  printNote(
                      "warning: these balances include blocks after an upgrade's split, which do not count. For those that do, add --height "
                          + split.header().height()));
      printBalances(pair.id().chain(chain), at, state);
    }
    return ExitCode.DONE;
  }

  private GenesisPair selectPair(HomeView view) {
    GenesisPairId current = view.readCurrentPair().orElseThrow(this::notStartedError);
    int wanted = generation.orElse(current.generation());
    return view.readPairs().stream()
        .filter(pair -> pair.id().generation() == wanted && !pair.id().isLaterThan(current))
        .max(Comparator.comparing(GenesisPair::id, GenesisPairId.BY_SUCCESSION))
        .orElseThrow(
            () ->
                OperatorError.no(
                    lenientFormat(
                        "%s has no chains of generation %s. It runs %s.",
                        home.path(), wanted, current)));
  }

  private OperatorError notStartedError() {
    return OperatorError.cannotTell(
        home.path() + " has not started " + chain + " yet. Start the node, and try again.");
  }

  private ChainState readState(LevelBlockStore store, Genesis genesis, long at) {
    if (at > store.height()) {
      throw OperatorError.cannotTell(
          lenientFormat(
              "Block %s does not exist on this node, whose %s is at height %s. For a chain from"
                  + " before an upgrade, add --generation.",
              at, genesis.header().chain(), store.height()));
    }
    if (store.height() == 0) {
      return store.begun(genesis).orElseThrow(this::notStartedError).state();
    }
    if (at == 0) {
      throw OperatorError.usage("--height must be at least 1.");
    }
    return store
        .state(at)
        .orElseThrow(
            () ->
                OperatorError.no(
                    lenientFormat(
                        "This node does not keep the balances of height %s. Choose a height near"
                            + " %s, or see the setting adn.state.keep-heights.",
                        at, store.height())));
  }

  private void printBalances(ChainId id, long at, ChainState state) {
    NetworkId network = forNetwork.orElse(id.network());
    boolean isJson = format() == OutputFormat.JSON;
    printBuffered(
        isJson
            ? lenientFormat(
                "{\"chain\":%s,\"height\":\"%s\",\"accounts\":[\n",
                Json.write(ChainIdJson.of(id)).utf8(), at)
            : ExportCheck.formatFirstLine(id, at));
    state.forEachAccount(
        (owner, account) -> {
          Address address = new Address(network, owner);
          printBuffered(
              isJson ? formatJsonRow(address, account) : address + "=" + account.balance() + "\n");
          supply += account.balance();
          progress().showCount(++count, "accounts written");
        });
    printBuffered(
        isJson
            ? lenientFormat("],\"count\":%s,\"supply\":\"%s\"}\n", count, supply)
            : ExportCheck.formatLastLine(count, supply));
    flush();
  }

  private String formatJsonRow(Address address, Account account) {
    record Row(Address address, long balance, long nextSequence) {}
    Row row = new Row(address, account.balance(), account.nextSequence());
    return (count == 0 ? "" : ",") + Json.write(row).utf8() + "\n";
  }

  private void printBuffered(String text) {
    if (unwritten.append(text).length() >= PIECE) {
      flush();
    }
  }

  /** A shortened list would be a valid accounts file, so a failed write must not go unnoticed. */
  private void flush() {
    shell().out().append(unwritten);
    unwritten.setLength(0);
    if (shell().out().checkError()) {
      throw StandardOutput.truncatedOutputError(shell().out());
    }
  }
}
