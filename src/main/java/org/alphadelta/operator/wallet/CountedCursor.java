package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.primitives.Longs;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.feed.FeedCursor;
import org.alphadelta.node.api.feed.FeedCursor.Position;
import org.alphadelta.node.api.feed.FeedCursor.Scope;
import org.alphadelta.node.api.json.FeedApi.TransferEntryJson;
import org.alphadelta.protocol.ledger.state.Account;

/**
 * A cursor with the account's totals at its place. Nodes soon prune the state there, so the reader
 * keeps them for the next reconciliation. They mean nothing on a chain whose feed has not begun.
 */
public record CountedCursor(FeedCursor place, Totals alpha, Totals delta) {
  private static final Pattern FORM =
      Pattern.compile(".*" + FeedCursor.SUFFIX + "(-?\\d+)\\.".repeat(4) + "\\p{XDigit}+");

  /** Like an {@link Account}, but a false feed can make the numbers negative. */
  record Totals(long balance, long nextSequence) {
    static Totals of(Account account) {
      return new Totals(account.balance(), account.nextSequence());
    }

    /** Applies a transfer if {@code sign} is 1, and undoes it if that is -1. */
    Totals plus(TransferEntryJson transfer, int sign) {
      return new Totals(
          balance + sign * (transfer.credit() - transfer.debit()),
          nextSequence + (transfer.debit() == 0 ? 0 : sign));
    }
  }

  static CountedCursor of(FeedCursor place) {
    return new CountedCursor(place, Totals.of(Account.EMPTY), Totals.of(Account.EMPTY));
  }

  Totals totalsOn(ChainKind kind) {
    return kind == ChainKind.ALPHA ? alpha : delta;
  }

  CountedCursor with(ChainKind kind, Position position, Totals totals) {
    return kind == ChainKind.ALPHA
        ? new CountedCursor(place.with(kind, position), totals, delta)
        : new CountedCursor(place.with(kind, position), alpha, totals);
  }

  String format(Scope scope) {
    String text =
        lenientFormat(
            "%s%s%s.%s.%s.%s.",
            place.format(scope),
            FeedCursor.SUFFIX,
            alpha.balance,
            alpha.nextSequence,
            delta.balance,
            delta.nextSequence);
    return text + Sha256.plain(Bytes.utf8(text)).brief();
  }

  /**
   * Parses {@link #format}. Returns empty if it has no totals, is damaged or is of another scope.
   */
  public static Optional<CountedCursor> parse(String text, Scope scope) {
    Matcher parts = FORM.matcher(text);
    return FeedCursor.parse(text, scope)
        .filter(place -> parts.matches())
        .map(place -> new CountedCursor(place, parseTotals(parts, 1), parseTotals(parts, 3)))
        .filter(cursor -> cursor.format(scope).equals(text));
  }

  private static Totals parseTotals(Matcher parts, int group) {
    return new Totals(parseLongOrZero(parts.group(group)), parseLongOrZero(parts.group(group + 1)));
  }

  private static long parseLongOrZero(String digits) {
    return Objects.requireNonNullElse(Longs.tryParse(digits), 0L);
  }
}
