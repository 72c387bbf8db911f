package org.alphadelta.operator.founding;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.genesis.GenesisAccount;

/**
 * Compares the output of {@code adn account export} with its last line. An export that was cut off
 * would otherwise be a valid list, perhaps with a part of an amount.
 */
public final class ExportCheck {
  private static final String FIRST = "balances of ";
  private static final Pattern LAST =
      Pattern.compile("([0-9]+) accounts with ([0-9,]+) credits?[,;\\s]*");
  private static final String ADVICE =
      " Export the balances again. If you have changed them on purpose, delete the export's first and last line.";

  private final Supplier<String> where;
  private Optional<String> begun = Optional.empty();
  private long count;
  private long sum;

  ExportCheck(Supplier<String> where) {
    this.where = where;
  }

  public static String formatFirstLine(ChainId chain, long height) {
    return "# " + FIRST + chain + " at height " + height + "\n";
  }

  public static String formatLastLine(long count, long sum) {
    return "# " + describe(count, sum) + "\n";
  }

  private static String describe(long count, long sum) {
    return count + " accounts with " + Quantities.formatCredits(sum);
  }

  void onAccount(GenesisAccount account) {
    count++;
    sum += account.balance();
  }

  void onComment(String comment) {
    Matcher last = LAST.matcher(comment);
    if (comment.startsWith(FIRST) && comment.contains(" at height ")) {
      requireClosed();
      begun = Optional.of(where.get());
    } else if (!last.matches()) {
      return;
    } else if (last.group(1).equals(String.valueOf(count))
        && last.group(2).replace(",", "").equals(String.valueOf(sum))) {
      begun = Optional.empty();
    } else {
      throw OperatorError.usage(
          lenientFormat(
              "%s says '%s', but the export has %s.%s",
              where.get(), comment, describe(count, sum), ADVICE));
    }
    count = 0;
    sum = 0;
  }

  void requireClosed() {
    if (begun.isPresent()) {
      throw OperatorError.usage(
          begun.get()
              + " begins an export that is incomplete: its last line, with the number of accounts, is missing."
              + ADVICE);
    }
  }
}
