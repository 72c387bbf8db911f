package org.alphadelta.node.api.feed;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.feed.FeedCursor.Position;
import org.alphadelta.node.api.feed.FeedCursor.Scope;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.FeedApi.BalanceEntryJson;
import org.alphadelta.node.api.json.FeedApi.FeedEntryJson;
import org.alphadelta.node.api.json.FeedApi.InclusionProofJson;
import org.alphadelta.node.api.json.FeedApi.TransferEntryJson;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.tree.StateKey;

/** Reads one chain's part of a page, up to the chain's split. Not thread-safe. */
final class ChainFeed {
  private static final int BLOCK_WORK = 10;

  /** An entry that still needs its cursor. */
  private record Item(Position at, long timeMillis, Function<String, FeedEntryJson> json) {}

  private final LedgerView view;
  private final Scope scope;
  private final boolean withProofs;
  private final AccountIndex index;
  private final long last;
  private final PrimitiveIterator.OfLong heights;
  private final Deque<Item> ready = new ArrayDeque<>();
  private Position position;
  private boolean isDrained;
  private int work;

  /** Seeks a position. Throws a {@link ProblemException} if the node cannot continue from there. */
  ChainFeed(LedgerView view, Scope scope, Position from, boolean withProofs) {
    this.view = view;
    this.scope = scope;
    this.withProofs = withProofs;
    this.index = view.accountIndex().orElseThrow(FeedProblems::indexOff);
    this.last = splitOrLatestHeight(view);
    this.position = from.equals(Position.END) ? Position.after(last) : from;
    if (Position.after(last).isBefore(position)) {
      throw FeedProblems.behind(view);
    }
    this.heights =
        (scope.newestFirst()
                ? index.heightsDownFrom(scope.owner(), Math.min(last, position.height()))
                : startAscendingScan())
            .iterator();
  }

  /** Returns the height of the newest block that counts. */
  static long splitOrLatestHeight(LedgerView view) {
    return view.splitHeight().orElse(view.height());
  }

  private LongStream startAscendingScan() {
    long first = position.isBalance() ? position.height() + 1 : position.height();
    if (position.isBalance()) {
      ready.add(balanceItem(position.height()));
    }
    if (first > last) {
      return LongStream.empty();
    }
    LongStream found = index.heightsUpFrom(scope.owner(), first);
    requireNotPruned(first);
    return found.takeWhile(height -> height <= last);
  }

  ChainKind kind() {
    return view.chain().kind();
  }

  Position position() {
    return position;
  }

  /**
   * Returns the number of transactions and signatures that were decoded, plus 10 for each block.
   */
  int decodingCost() {
    return work;
  }

  boolean hasEntry() {
    return !ready.isEmpty();
  }

  boolean needsBlock() {
    return ready.isEmpty() && !isDrained;
  }

  long nextTimeMillis() {
    return ready.element().timeMillis();
  }

  /** Moves past the next entry, and returns it with {@code cursor} moved likewise. */
  FeedEntryJson takeEntry(FeedCursor cursor) {
    Item item = ready.remove();
    position = scope.positionAfter(item.at());
    return item.json().apply(cursor.with(kind(), position).format(scope));
  }

  /** Reads until there is an entry, or else moves the position as far as this node has blocks. */
  void readUntilEntry() {
    while (needsBlock()) {
      if (heights.hasNext()) {
        readBlockEntries(heights.nextLong());
      } else if (scope.newestFirst()) {
        endAtIndexFloor();
      } else {
        isDrained = true;
        position = Position.after(last);
      }
    }
  }

  private void endAtIndexFloor() {
    isDrained = true;
    Position floor = Position.after(index.highestUnindexedHeight());
    position = floor.isBefore(position) ? floor : position;
    if (position.equals(Position.after(0)) && !view.genesis().header().inheritsAccounts()) {
      ready.add(balanceItem(0));
    }
  }

  /** Returns why a drained feed has not reached the genesis or the split, if it has not. */
  Optional<ProblemException> findMissingHistory() {
    if (scope.newestFirst()) {
      return Position.after(0).isBefore(position) ? Optional.of(notKeptError()) : Optional.empty();
    }
    return view.splitProof().isEmpty() ? Optional.of(FeedProblems.behind(view)) : Optional.empty();
  }

  private void readBlockEntries(long height) {
    BitSet newAccounts = index.transfersCreatingAccounts(height);
    Optional<CommittedBlock> found = view.block(height);
    requireNotPruned(height);
    CommittedBlock committed = found.orElseThrow();
    Block block = committed.block();
    int size = block.transactions().size();
    work +=
        BLOCK_WORK + size + committed.certificate().map(own -> own.signatures().size()).orElse(0);
    Optional<IntFunction<InclusionProofJson>> proofs =
        withProofs ? Optional.of(InclusionProofJson.of(committed)) : Optional.empty();
    for (int i = 0; i < size; i++) {
      Position at = new Position(height, scope.newestFirst() ? size - 1 - i : i);
      SignedTransaction signed = block.transactions().get(at.index());
      if (scope.isUnread(position, at) && AccountIndex.parties(signed).contains(scope.owner())) {
        var transfer = (Payload.TransferPublic) signed.transaction().payload();
        long fee = transfer.fee(view.parametersAt(height), newAccounts.get(at.index()));
        ready.add(
            new Item(
                at,
                block.header().timeMillis(),
                cursor ->
                    TransferEntryJson.of(
                        cursor,
                        scope.owner(),
                        block,
                        at.index(),
                        fee,
                        proofs.map(all -> all.apply(at.index())))));
      }
    }
  }

  private Item balanceItem(long height) {
    return new Item(Position.balance(height), 0, cursor -> readBalanceEntry(cursor, height));
  }

  private BalanceEntryJson readBalanceEntry(String cursor, long height) {
    ChainIdJson chain = ChainIdJson.of(view.chain());
    Optional<Long> listed = view.genesis().parameters().listedBalance(scope.owner());
    if (height == 0 && listed.isPresent()) {
      return new BalanceEntryJson(cursor, chain, 0, listed.get(), Optional.empty());
    }
    ChainState state =
        (height == 0 ? view.genesisState() : view.state(height))
            .orElseThrow(
                () ->
                    FeedProblems.notKept(
                        "the balances of " + view.chain() + " at height " + height));
    StateKey key =
        new StateKey(
            Mappings.program(kind()),
            Mappings.ACCOUNT,
            new Address(chain.network(), scope.owner()).toString());
    return new BalanceEntryJson(
        cursor,
        chain,
        height,
        state.account(scope.owner()).balance(),
        withProofs ? state.prove(key).map(StateProof::canonical) : Optional.empty());
  }

  private void requireNotPruned(long height) {
    if (height <= index.highestUnindexedHeight()) {
      throw notKeptError();
    }
  }

  private ProblemException notKeptError() {
    return FeedProblems.notKept(
        "the transfers of " + view.chain() + " up to block " + index.highestUnindexedHeight());
  }
}
