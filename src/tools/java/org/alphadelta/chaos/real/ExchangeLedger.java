package org.alphadelta.chaos.real;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;

/**
 * The database of the exchange in docs/tasks/run-an-exchange.md. It has no unique index on
 * deposits, which would hide a feed that repeats itself. Not thread-safe.
 */
final class ExchangeLedger {
  /** The account's balance after one entry of the feed. */
  private record Row(ChainName chain, long height, long balance) {}

  private final Cashier cashier;
  private final List<Row> rows = new ArrayList<>();
  private Optional<String> cursor = Optional.empty();

  ExchangeLedger(Cashier cashier) {
    this.cashier = cashier;
  }

  Optional<String> cursor() {
    return cursor;
  }

  /** Stores a line of {@code adn account history} together with its cursor. An error has none. */
  void apply(JsonNode line, String node) {
    if (line.has("error")) {
      return;
    }
    String type = line.path("type").asText();
    if (type.equals("balance") || type.equals("transfer")) {
      ChainName chain = cashier.chain(line.at("/chain/genesis_hash"));
      long height = line.path("height").asLong();
      long credit = line.path("credit").asLong();
      long debit = line.path("debit").asLong();
      rows.add(
          new Row(
              chain,
              height,
              type.equals("balance")
                  ? line.path("balance").asLong()
                  : balance(chain, height) + credit - debit));
      if (type.equals("transfer") && debit == 0) {
        cashier.record(
            new Event.DepositCredited(
                node, Hash.ofHex(line.at("/transaction/id").asText()), credit));
      }
    }
    cursor = Optional.of(line.path("cursor").asText());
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
