package org.alphadelta.node.api.routes;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.node.api.routes.SearchTerm.ShortAddress;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.tree.StateNode;

/**
 * Finds the keys that a term names, for one request. The state is ordered by the hashes of keys, so
 * it cannot look up a short address. That is therefore compared with the validators, the index by
 * account, the latest transfers and a bounded part of the state.
 */
final class AccountSearch {
  /** The most entries that a request reads from the states of all chains. */
  static final int MAX_STATE_ENTRIES = 4_000;

  private static final int MAX_RECENT_BLOCKS = 400;

  private final NodeClient client;
  private final List<LedgerView> views;
  private final SequencedSet<PublicKey> found = new LinkedHashSet<>();
  private int entriesLeft = MAX_STATE_ENTRIES;
  private boolean isIncomplete;

  AccountSearch(NodeClient client, List<LedgerView> views) {
    this.client = client;
    this.views = views;
  }

  /** Returns whether {@link #find} may have missed an account. */
  boolean isIncomplete() {
    return isIncomplete;
  }

  List<PublicKey> find(SearchTerm term) {
    NetworkId running = client.node().network();
    Optional<Address> whole = Address.ofAnyNetwork(term.text());
    // Test credits must never show under the address of a later network.
    if (whole.isPresent()) {
      return whole.get().network().isLaterThan(running) ? List.of() : List.of(whole.get().key());
    }
    term.asShortAddress()
        .filter(ends -> !ends.network().isLaterThan(running))
        .ifPresent(this::addByShortAddress);
    if (term.asLowestHash().isPresent()) {
      addValidators(key -> term.begins(key.hex()));
    }
    // Every hash looks like a key, so a key matches only if a chain knows it.
    term.asHash()
        .map(hash -> new PublicKey(hash.bytes()))
        .filter(key -> views.stream().anyMatch(view -> view.state().findAccount(key).isPresent()))
        .ifPresent(found::add);
    addByName(term.text());
    return List.copyOf(found);
  }

  /** A whole name hides the longer ones, so that v1 does not list v10. */
  private void addByName(String text) {
    ValidatorNames names = client.node().names();
    List<PublicKey> exact = names.keys(name -> name.text().equals(text));
    found.addAll(
        exact.isEmpty() && !text.isEmpty()
            ? names.keys(name -> name.text().startsWith(text))
            : exact);
  }

  private void addValidators(Predicate<PublicKey> wanted) {
    Stream<PublicKey> members =
        views.stream()
            .flatMap(view -> view.committees().committeesFrom(1).stream())
            .flatMap(committee -> committee.members().stream())
            .flatMap(member -> Stream.of(member.key(), member.id().firstKey()));
    Stream.concat(members, client.node().names().names().keySet().stream())
        .filter(wanted)
        .forEach(found::add);
  }

  private void addByShortAddress(ShortAddress ends) {
    addValidators(ends::matches);
    for (LedgerView view : views) {
      if (!tryAddFromWholeState(view, ends)) {
        isIncomplete = true;
        addFromIndex(view, ends);
      }
    }
    if (isIncomplete) {
      views.stream().limit(2).forEach(running -> addFromRecentBlocks(running, ends));
    }
  }

  private boolean tryAddFromWholeState(LedgerView view, ShortAddress ends) {
    Iterator<StateNode.Leaf> entries = view.state().trees().getFirst().leaves();
    for (; entriesLeft > 0 && entries.hasNext(); entriesLeft--) {
      StateNode.Leaf entry = entries.next();
      if (!Receipt.isTreeKey(entry.key()) && ends.matches(new PublicKey(entry.key()))) {
        found.add(new PublicKey(entry.key()));
      }
    }
    return !entries.hasNext();
  }

  private void addFromIndex(LedgerView view, ShortAddress ends) {
    try {
      view.accountIndex().stream()
          .flatMap(
              index -> index.findOwnersByPrefix(ends.keyStart(), SearchRoutes.MAX_MATCHES).stream())
          .filter(ends::matches)
          .forEach(found::add);
    } catch (IndexUnavailable building) {
      // The answer says that it is incomplete.
    }
  }

  private void addFromRecentBlocks(LedgerView view, ShortAddress ends) {
    BlockSummaries.Reader reader = client.summaries().reader(view);
    long last = Math.max(1, view.height() - MAX_RECENT_BLOCKS);
    for (long height = view.height(); height >= last && !reader.isBudgetExhausted(); height--) {
      reader.readSummary(height).stream()
          .flatMap(summary -> summary.newest().stream())
          .flatMap(signed -> AccountIndex.parties(signed).stream())
          .filter(ends::matches)
          .forEach(found::add);
    }
  }
}
