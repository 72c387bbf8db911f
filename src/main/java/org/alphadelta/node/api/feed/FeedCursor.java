package org.alphadelta.node.api.feed;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;

/**
 * A place in an account's feed. It names only facts of the chains, so it is valid on every node.
 * Each chain has its own position, because nodes receive Alpha and Delta at different speeds.
 *
 * @param genesis the first digits of Alpha's genesis hash
 */
public record FeedCursor(
    NetworkId network, int generation, String genesis, Position alpha, Position delta) {
  /** Starts a feed with the balances after the newest blocks. */
  public static final String NOW = "now";

  /** Starts a feed with the balances at the genesis of the running generation. */
  public static final String GENESIS = "genesis";

  /** Begins a part that a client has added to a cursor, and that a node ignores. */
  public static final String SUFFIX = "_";

  private static final Pattern FORM =
      Pattern.compile(
          "([a-z]+)\\.(\\d+)\\.(\\p{XDigit}+)\\.(\\d+)-(\\d+)\\.(\\d+)-(\\d+)\\.\\p{XDigit}+");

  /** What a feed lists. A cursor would skip entries in any other scope, so it is refused there. */
  public record Scope(PublicKey owner, Optional<ChainKind> chain, boolean newestFirst) {
    public List<ChainKind> kinds() {
      return chain.map(List::of).orElse(List.of(ChainKind.values()));
    }

    /** Returns the position of a reader that has just received the entry at {@code entry}. */
    public Position positionAfter(Position entry) {
      if (newestFirst) {
        return entry;
      }
      return entry.isBalance()
          ? Position.after(entry.height())
          : new Position(entry.height(), entry.index() + 1);
    }

    /** Returns whether a reader at {@code reader} has yet to receive the entry at {@code entry}. */
    public boolean isUnread(Position reader, Position entry) {
      return entry.isBefore(reader) == newestFirst;
    }
  }

  /** The place of an entry in one chain. In a cursor, it is the gap just below that entry. */
  public record Position(long height, int index) {
    /** Lies above every block. */
    public static final Position END = new Position(Long.MAX_VALUE, 0);

    /** Returns the place of the balance after a block, which follows all its transactions. */
    public static Position balance(long height) {
      return new Position(height, BlockLimits.MAX_TRANSACTIONS + 1);
    }

    public static Position after(long height) {
      return new Position(height + 1, 0);
    }

    public boolean isBalance() {
      return equals(balance(height));
    }

    public boolean isBefore(Position other) {
      return height < other.height || (height == other.height && index < other.index);
    }
  }

  /**
   * Returns the cursor with the same position on both chains of the generation of {@code alpha}.
   */
  public static FeedCursor of(ChainId alpha, Position both) {
    return new FeedCursor(alpha.network(), alpha.generation(), alpha.genesis().brief(), both, both);
  }

  /**
   * Returns the cursor of a reader that has just received the upgrade from one Alpha to the next.
   */
  public static FeedCursor pastUpgrade(Scope scope, ChainId source, GenesisHeader target) {
    return scope.newestFirst()
        ? of(source, Position.END)
        : of(target.chain(), target.inheritsAccounts() ? Position.after(0) : Position.balance(0));
  }

  public Position positionOn(ChainKind kind) {
    return kind == ChainKind.ALPHA ? alpha : delta;
  }

  public FeedCursor with(ChainKind kind, Position position) {
    return kind == ChainKind.ALPHA
        ? new FeedCursor(network, generation, genesis, position, delta)
        : new FeedCursor(network, generation, genesis, alpha, position);
  }

  /** Returns whether a chain has this cursor's network and generation. */
  public boolean matchesNetworkAndGeneration(ChainId chain) {
    return network == chain.network() && generation == chain.generation();
  }

  /** Returns the form that clients see. It ends in a checksum of itself and the scope. */
  public String format(Scope scope) {
    String place =
        lenientFormat(
            "%s.%s.%s.%s-%s.%s-%s",
            network, generation, genesis, alpha.height, alpha.index, delta.height, delta.index);
    String covered =
        lenientFormat(
            "%s %s %s", place, scope.chain.map(ChainKind::label).orElse("both"), scope.newestFirst);
    return place + "." + Sha256.plain(scope.owner.bytes(), Bytes.utf8(covered)).brief();
  }

  /** Parses {@link #format}. Returns empty if the text is damaged or of another scope. */
  public static Optional<FeedCursor> parse(String whole, Scope scope) {
    String text = whole.split(SUFFIX, 2)[0];
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      return NetworkId.ofLabel(parts.group(1))
          .map(
              network ->
                  new FeedCursor(
                      network,
                      Digits.toInt(parts.group(2)),
                      parts.group(3),
                      parsePosition(parts, 4),
                      parsePosition(parts, 6)))
          .filter(cursor -> cursor.format(scope).equals(text));
    } catch (IllegalArgumentException tooLarge) {
      return Optional.empty();
    }
  }

  private static Position parsePosition(Matcher parts, int group) {
    return new Position(Digits.toLong(parts.group(group)), Digits.toInt(parts.group(group + 1)));
  }
}
