package org.alphadelta.cli.wallet;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.io.FileBackedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.api.feed.FeedCursor;
import org.alphadelta.node.api.feed.FeedCursor.Scope;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.TransferJson;
import org.alphadelta.node.api.json.FeedApi.BalanceEntryJson;
import org.alphadelta.node.api.json.FeedApi.FeedEntryJson;
import org.alphadelta.node.api.json.FeedApi.FeedJson;
import org.alphadelta.node.api.json.FeedApi.TransferEntryJson;
import org.alphadelta.node.api.json.FeedApi.UpgradeEntryJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.operator.wallet.CountedCursor;
import org.alphadelta.operator.wallet.FeedCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn account history}: prints an account's feed, one entry on each line. */
@Command(
    name = "history",
    description = {
      "List the transfers of an address on Alpha and Delta, across upgrades.",
      "With -o json, print one object on each line, each with the cursor that continues after it. "
          + "Exits with 3 if the node lacks a part or sends a false feed, and with 5 if it is "
          + "behind or has not followed an upgrade."
    },
    footer = {
      "  adn account history " + Examples.ADDRESS + Examples.NODE,
      "  adn account history "
          + Examples.ADDRESS
          + Examples.NODE
          + " -f --cursor now --pins pins.json -o json"
    })
@ShowsAddresses
final class AccountHistory extends AdnCommand {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** Lines that await their reconciliation move to a temporary file above this size. */
  private static final int MAX_HELD_BYTES = 4 << 20;

  @Parameters(paramLabel = "ADDRESS", arity = "1", description = "Address of the account.")
  private Optional<Address> address = Optional.empty();

  @Mixin private final NodeOption node = new NodeOption();

  @Option(
      names = {"-f", "--follow"},
      description = "Keep printing new entries, through restarts and upgrades of the node.")
  private boolean follows;

  @Option(
      names = "--cursor",
      paramLabel = "CURSOR",
      description =
          "Continue after this cursor. 'now' starts with the newest balances, and 'genesis' with "
              + "those of the running generation's genesis (default: the first genesis).")
  private Optional<String> start = Optional.empty();

  @Option(names = "--chain", paramLabel = "alpha|delta", description = "List only this chain.")
  private Optional<ChainKind> chain = Optional.empty();

  @Option(names = "--newest-first", description = "List backwards in time.")
  private boolean newestFirst;

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "Verify the entries and their order, and reconcile them with proven balances. The pin file "
              + "must be of the oldest listed generation or earlier.")
  private Optional<Path> pins = Optional.empty();

  private Optional<String> cursor = Optional.empty();
  private Optional<ProvenChains> chains = Optional.empty();
  private boolean hasAnswered;
  private boolean isOutputOpen = true;
  private String trouble = "";
  private final Set<String> doubts = new HashSet<>();

  /** A line that moves the cursor past blocks without an entry. */
  record PositionLine(String type, String cursor) {}

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    requireValidOptions();
    cursor = start;
    NodeLink link = new NodeLink(() -> node.publicClient(context()), OperatorErrors::of);
    try {
      while (isOutputOpen) {
        if (!printNextEntries(link)) {
          if (!follows) {
            break;
          }
          Thread.sleep(POLL_INTERVAL);
        }
      }
    } finally {
      if (format() == OutputFormat.TEXT && hasAnswered) {
        printLine("cursor " + cursor.orElseThrow());
      }
    }
    return ExitCode.DONE;
  }

  private Scope feedScope() {
    return new Scope(address.orElseThrow().key(), chain, newestFirst);
  }

  private void requireValidOptions() {
    boolean isWord = start.filter(Set.of(FeedCursor.NOW, FeedCursor.GENESIS)::contains).isPresent();
    if (newestFirst && (follows || isWord)) {
      throw OperatorError.usage(
          "--newest-first cannot be used with --follow, or with the cursors 'now' and 'genesis'.");
    }
    if (start.isPresent() && !isWord && !isCursor(start.get())) {
      throw OperatorError.usage(
          "--cursor: this is not a cursor of this feed. Copy all of it, and keep the address, --chain and --newest-first as they were.");
    }
  }

  private boolean isCursor(String text) {
    return text.contains(FeedCursor.SUFFIX)
        ? CountedCursor.parse(text, feedScope()).isPresent()
        : FeedCursor.parse(text, feedScope()).isPresent();
  }

  /** Prints some entries, or reports why a follower must wait. Returns whether to go on at once. */
  private boolean printNextEntries(NodeLink link) throws ConfigException, IOException {
    try {
      if (pins.isPresent()) {
        return printVerified(link);
      }
      FeedJson page = fetchPage(link, cursor);
      page.entries().forEach(this::printEntry);
      advanceAndPrintCursor(page.cursor());
      return page.more();
    } catch (OperatorError failure) {
      if (!follows || !isTemporary(failure)) {
        throw failure;
      }
      // A reason that differs only in its heights is not news.
      String reason = failure.lines().getFirst().replaceAll("\\d+", "");
      if (!reason.equals(trouble)) {
        trouble = reason;
        printNote(
            "Waiting"
                + cursor.map(at -> " at cursor " + at).orElse("")
                + ": "
                + failure.lines().getFirst());
      }
      return false;
    }
  }

  /** A node that has never answered is more likely a wrong address than a restart. */
  private boolean isTemporary(OperatorError failure) {
    return NodeHttpClient.isNotReady(failure)
        || failure.hasCode("overloaded")
        || ((hasAnswered || !trouble.isEmpty())
            && Set.of(ExitCode.UNREACHABLE, ExitCode.CANNOT_TELL, ExitCode.FAILURE)
                .contains(failure.exitCode()));
  }

  private FeedJson fetchPage(NodeLink link, Optional<String> from) {
    return link.sendRequest(client -> client.get(pagePath(from), FeedJson.class));
  }

  private String pagePath(Optional<String> from) {
    return "/network/account/"
        + address.orElseThrow()
        + "/transfers?limit=1000&order="
        + (newestFirst ? "newest" : "oldest")
        + "&proof="
        + pins.isPresent()
        + chain.map(kind -> "&chain=" + kind.label()).orElse("")
        + from.map(at -> "&cursor=" + URLEncoder.encode(at, StandardCharsets.UTF_8)).orElse("");
  }

  private boolean printVerified(NodeLink link) throws ConfigException, IOException {
    if (chains.isEmpty()) {
      chains = Optional.of(new ProvenChains(link, pins));
    }
    ProvenChains trusted = chains.get();
    trusted.reconnectAndFollowUpgrade();
    GenesisPairId pair = trusted.pair().id();
    try {
      return verifyTotalsThenPrint(new FeedCheck(trusted, feedScope()), link);
    } catch (OperatorError failure) {
      trusted.reconnectAndFollowUpgrade();
      if (pair.equals(trusted.pair().id())) {
        throw failure;
      }
      // The node switched to new chains between two requests.
      return true;
    }
  }

  /**
   * Holds the lines back until they add up, so that no printed cursor lies beyond a hidden entry. A
   * list that runs backwards cannot wait, because a pruned node never reaches its end.
   */
  private boolean verifyTotalsThenPrint(FeedCheck check, NodeLink link) throws IOException {
    FileBackedOutputStream held = new FileBackedOutputStream(MAX_HELD_BYTES);
    try {
      boolean more =
          check.readAndVerify(
              cursor,
              at -> fetchPage(link, Optional.of(at)),
              newestFirst ? this::printEntry : entry -> bufferEntry(entry, held));
      held.asByteSource()
          .asCharSource(StandardCharsets.UTF_8)
          .forEachLine(line -> printEntry(Json.read(line, FeedEntryJson.class)));
      advanceAndPrintCursor(check.cursor());
      check.caveats().stream().filter(doubts::add).forEach(doubt -> printNote("note: " + doubt));
      return more;
    } finally {
      held.reset();
    }
  }

  private static void bufferEntry(FeedEntryJson entry, OutputStream held) {
    try {
      held.write((Json.toTree(entry) + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void printEntry(FeedEntryJson entry) {
    advanceCursor(entry.cursor());
    isOutputOpen &=
        printLine(
            format() == OutputFormat.JSON ? Json.toTree(entry).toString() : formatEntry(entry));
  }

  private void advanceAndPrintCursor(String next) {
    if (format() == OutputFormat.JSON && (!hasAnswered || !cursor.equals(Optional.of(next)))) {
      isOutputOpen &= printLine(Json.toTree(new PositionLine("position", next)).toString());
    }
    advanceCursor(next);
  }

  private void advanceCursor(String next) {
    if (!trouble.isEmpty()) {
      trouble = "";
      printNote("The feed continues.");
    }
    cursor = Optional.of(next);
    hasAnswered = true;
  }

  private static String formatEntry(FeedEntryJson entry) {
    return switch (entry) {
      case BalanceEntryJson balance ->
          formatEntry(entry, "", "balance " + Quantities.formatCredits(balance.balance()));
      case TransferEntryJson transfer ->
          formatEntry(entry, Timeline.formatTime(transfer.timeMillis()), describe(transfer));
      case UpgradeEntryJson upgrade ->
          formatEntry(
              entry,
              Timeline.formatTime(upgrade.timeMillis()),
              lenientFormat(
                  "upgrade to %s g%s, which %s the balances",
                  upgrade.target().network(),
                  upgrade.target().generation(),
                  upgrade.inherits() ? "inherits" : "replaces"));
    };
  }

  private static String formatEntry(FeedEntryJson entry, String time, String text) {
    ChainIdJson id = entry.chain();
    return String.format(
        Locale.ROOT,
        "%-24s  %s g%d %s %-6d  %s",
        time,
        id.network(),
        id.generation(),
        id.chain(),
        entry.height(),
        text);
  }

  private static String describe(TransferEntryJson entry) {
    if (!(entry.transaction().payload() instanceof TransferJson transfer)) {
      throw OperatorError.no(
          "The node lists a transaction that is not a transfer. Try another node.");
    }
    String movement =
        entry.debit() == 0
            ? "+" + entry.credit() + " from " + entry.transaction().sender()
            : lenientFormat(
                "%s to %s (includes fee %s)",
                entry.credit() - entry.debit(),
                entry.credit() == 0 ? transfer.recipient() : "itself",
                entry.fee());
    return movement
        + "  id "
        + entry.transaction().id().hex()
        + transfer.memo().map(memo -> "  memo " + TransactionText.formatMemo(memo)).orElse("");
  }
}
