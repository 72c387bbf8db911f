package org.alphadelta.chaos.clients;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import tools.jackson.databind.JsonNode;

/**
 * The database of the exchange in docs/tasks/send-credits.md. It has no unique index on deposits,
 * which would hide a feed that repeats itself. Not thread-safe.
 */
final class ExchangeLedger {
  /** The account's balance after one entry of the feed. */
  private record Row(ChainName chain, long height, long balance) {}

  private final Cashier cashier;
  private final List<Row> rows = new ArrayList<>();
  private Optional<String> cursor = Optional.empty();

  /** The chains in which the cursor lies. */
  private PairName pair = PairName.SOURCE;

  /** The chains for which a new feed has not yet given its opening balance. */
  private final Set<ChainKind> unopened = EnumSet.noneOf(ChainKind.class);

  ExchangeLedger(Cashier cashier) {
    this.cashier = cashier;
  }

  Optional<String> cursor() {
    return cursor;
  }

  PairName pair() {
    return pair;
  }

  /** Returns the height of a chain's newest row, or 0. */
  long height(ChainName chain) {
    return rows.stream().filter(row -> row.chain() == chain).mapToLong(Row::height).max().orElse(0);
  }

  /** Call this before the first line of a new feed. */
  void expectOpeningBalances() {
    unopened.addAll(List.of(ChainKind.values()));
  }

  /** Stores a line of {@code adn account history} together with its cursor. An error has none. */
  void applyFeedLine(JsonNode line, String node) {
    if (line.has("error")) {
      return;
    }
    String type = line.path("type").asString("");
    if (type.equals("balance") || type.equals("transfer")) {
      ChainName chain = cashier.chain(line.at("/chain/genesis_hash"));
      pair = chain.pair();
      long height = line.path("height").asLong(0);
      long credit = line.path("credit").asLong(0);
      long debit = line.path("debit").asLong(0);
      rows.add(
          new Row(
              chain,
              height,
              type.equals("balance")
                  ? line.path("balance").asLong(0)
                  : balance(chain, height) + credit - debit));
      if (type.equals("balance") && unopened.remove(chain.kind())) {
        cashier.record(new Event.FeedSkipped(chain, height));
      } else if (type.equals("transfer") && debit == 0) {
        cashier.record(
            new Event.DepositCredited(
                node, Hash.ofHex(line.at("/transaction/id").asString("")), credit));
      }
    } else if (type.equals("upgrade")) {
      pair = pair.next().orElseThrow();
    }
    cursor = Optional.of(line.path("cursor").asString(""));
  }

  /** Returns the credits after a block. The last row before it may be of an earlier generation. */
  long balance(ChainName chain, long height) {
    return rows.reversed().stream()
        .filter(row -> row.chain().kind() == chain.kind())
        .filter(
            row -> row.chain() == chain ? row.height() <= height : row.chain().compareTo(chain) < 0)
        .findFirst()
        .map(Row::balance)
        .orElse(0L);
  }
}
