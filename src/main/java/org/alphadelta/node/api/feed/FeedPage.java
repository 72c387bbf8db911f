package org.alphadelta.node.api.feed;

import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.feed.FeedCursor.Position;
import org.alphadelta.node.api.feed.FeedCursor.Scope;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.json.FeedApi.FeedEntryJson;
import org.alphadelta.node.api.json.FeedApi.FeedJson;
import org.alphadelta.node.api.json.FeedApi.InclusionProofJson;
import org.alphadelta.node.api.json.FeedApi.TransferEntryJson;
import org.alphadelta.node.api.json.FeedApi.UpgradeEntryJson;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.PairSelector;

/**
 * Builds one page of a feed, on the request's thread. A page stays in one generation, and ends with
 * the upgrade once it has passed every transfer of that generation. Methods throw a {@link
 * ProblemException} rather than skip anything.
 */
final class FeedPage {
  /** The {@link ChainFeed#work} after which a page reads no further block. */
  private static final int MAX_WORK = 20_000;

  /** A page ends once its proofs hold this many bytes of commit certificates. */
  private static final int MAX_PROOF_BYTES = 512 * 1024;

  private final NodePort node;
  private final Scope scope;
  private final List<GenesisPairId> pairs;
  private final List<FeedEntryJson> entries = new ArrayList<>();

  FeedPage(NodePort node, Scope scope) {
    this.node = node;
    this.scope = scope;
    this.pairs = await(node.pairs());
    if (pairs.isEmpty()) {
      throw FeedProblems.notOpen(ChainKind.ALPHA);
    }
  }

  /** Returns the start of the whole feed, in the scope's order. */
  FeedCursor startCursor() {
    if (scope.newestFirst()) {
      LedgerView alpha = requireView(pairs.getFirst(), ChainKind.ALPHA);
      return alpha.splitProof().isPresent() && findChainNotYetSplit(pairs.getFirst()).isEmpty()
          ? addUpgradeEntry(alpha)
          : FeedCursor.of(alpha.chain(), Position.END);
    }
    LedgerView oldest = requireView(pairs.getLast(), ChainKind.ALPHA);
    if (oldest.genesis().header().predecessor().isPresent()) {
      throw missingPredecessorError(oldest);
    }
    return FeedCursor.of(oldest.chain(), Position.balance(0));
  }

  FeedCursor genesisCursor() {
    return FeedCursor.of(pairs.getFirst().chain(ChainKind.ALPHA), Position.balance(0));
  }

  FeedCursor latestCursor() {
    FeedCursor cursor = genesisCursor();
    for (ChainKind kind : scope.kinds()) {
      cursor =
          cursor.with(
              kind,
              Position.balance(ChainFeed.splitOrLatestHeight(requireView(pairs.getFirst(), kind))));
    }
    return cursor;
  }

  FeedJson read(FeedCursor from, int limit, boolean withProofs) {
    GenesisPairId pair = requirePair(from);
    if (scope.newestFirst() && !pair.equals(pairs.getFirst())) {
      requireSplitReached(pair);
    }
    List<ChainFeed> chains =
        scope.kinds().stream()
            .flatMap(
                kind ->
                    findView(pair, kind)
                        .map(view -> new ChainFeed(view, scope, from.positionOn(kind), withProofs))
                        .stream())
            .toList();
    boolean isDrained = fillPageInTimeOrder(chains, from, limit);
    FeedCursor reached = currentCursor(chains, from);
    if (!isDrained) {
      return toJson(reached, true);
    }
    try {
      return buildLastPageOfGeneration(pair, chains, reached);
    } catch (ProblemException obstacle) {
      if (entries.isEmpty() && reached.equals(from)) {
        throw obstacle;
      }
      // The client gets what comes before the obstacle, and the refusal with its next request.
      return toJson(reached, true);
    }
  }

  /** Takes entries in the order of their blocks' times. Returns false if the page is full first. */
  private boolean fillPageInTimeOrder(List<ChainFeed> chains, FeedCursor from, int limit) {
    Comparator<ChainFeed> byTime = Comparator.comparingLong(ChainFeed::nextTimeMillis);
    int proofBytes = 0;
    while (entries.size() < limit && proofBytes < MAX_PROOF_BYTES && hasWorkBudget(chains)) {
      chains.forEach(ChainFeed::readUntilEntry);
      Optional<ChainFeed> next =
          chains.stream()
              .filter(ChainFeed::hasEntry)
              .min(scope.newestFirst() ? byTime.reversed() : byTime);
      if (next.isEmpty()) {
        return true;
      }
      entries.add(next.get().takeEntry(currentCursor(chains, from)));
      if (entries.getLast() instanceof TransferEntryJson transfer) {
        proofBytes +=
            transfer.proof().flatMap(InclusionProofJson::certificate).map(Bytes::length).orElse(0);
      }
    }
    return false;
  }

  private static boolean hasWorkBudget(List<ChainFeed> chains) {
    return chains.stream().mapToInt(ChainFeed::decodingCost).sum() < MAX_WORK
        || chains.stream().noneMatch(ChainFeed::needsBlock);
  }

  private static FeedCursor currentCursor(List<ChainFeed> chains, FeedCursor from) {
    FeedCursor cursor = from;
    for (ChainFeed chain : chains) {
      cursor = cursor.with(chain.kind(), chain.position());
    }
    return cursor;
  }

  /** Ends a page that has everything that this node can give of a generation. */
  private FeedJson buildLastPageOfGeneration(
      GenesisPairId pair, List<ChainFeed> chains, FeedCursor reached) {
    if (chains.size() < scope.kinds().size()) {
      throw FeedProblems.notOpen(scope.kinds().get(chains.size()));
    }
    Optional<ProblemException> shortfall =
        chains.stream().flatMap(chain -> chain.findMissingHistory().stream()).findFirst();
    if (shortfall.isPresent()) {
      if (scope.newestFirst() || !pair.equals(pairs.getFirst())) {
        throw shortfall.get();
      }
      return toJson(reached, false);
    }
    LedgerView alpha = requireView(pair, ChainKind.ALPHA);
    if (!scope.newestFirst()) {
      return toJson(addUpgradeEntry(alpha), true);
    }
    Optional<Hash> predecessor = alpha.genesis().header().predecessor();
    if (predecessor.isEmpty()) {
      return toJson(reached, false);
    }
    GenesisPairId source =
        pairs.stream()
            .filter(one -> one.alpha().equals(predecessor.get()))
            .findFirst()
            .orElseThrow(() -> missingPredecessorError(alpha));
    return toJson(addUpgradeEntry(requireView(source, ChainKind.ALPHA)), true);
  }

  /** Adds the entry for the upgrade that ends an Alpha chain, and returns its cursor. */
  private FeedCursor addUpgradeEntry(LedgerView source) {
    Header activation = source.splitProof().orElseThrow(() -> FeedProblems.behind(source)).header();
    GenesisHeader target =
        activation
            .upgrade()
            .flatMap(source.state().governance()::proposal)
            .orElseThrow()
            .terms()
            .alphaHeader();
    FeedCursor past = FeedCursor.pastUpgrade(scope, source.chain(), target);
    entries.add(UpgradeEntryJson.of(past.format(scope), activation, target));
    return past;
  }

  private FeedJson toJson(FeedCursor cursor, boolean more) {
    return new FeedJson(entries, cursor.format(scope), more);
  }

  private GenesisPairId requirePair(FeedCursor cursor) {
    for (GenesisPairId pair : pairs) {
      if (cursor.matchesNetworkAndGeneration(pair.chain(ChainKind.ALPHA))) {
        if (!pair.alpha().brief().equals(cursor.genesis())) {
          throw FeedProblems.otherGenesis(cursor, pair);
        }
        return pair;
      }
    }
    GenesisPairId running = pairs.getFirst();
    boolean isLater =
        cursor.network() == running.network()
            ? cursor.generation() > running.generation()
            : cursor.network().isLaterThan(running.network());
    throw isLater
        ? FeedProblems.upgradeNotFollowed(cursor, running)
        : FeedProblems.notKept("the chains of " + cursor.network() + " g" + cursor.generation());
  }

  private void requireSplitReached(GenesisPairId pair) {
    Optional<LedgerView> lagging = findChainNotYetSplit(pair);
    if (lagging.isPresent()) {
      throw FeedProblems.behind(lagging.get());
    }
  }

  /** Returns a chain in the scope that has not reached its split on this node. */
  private Optional<LedgerView> findChainNotYetSplit(GenesisPairId pair) {
    return scope.kinds().stream()
        .map(kind -> requireView(pair, kind))
        .filter(view -> view.splitProof().isEmpty())
        .findFirst();
  }

  private static ProblemException missingPredecessorError(LedgerView alpha) {
    return alpha.accountIndex().isEmpty()
        ? FeedProblems.indexOff()
        : FeedProblems.notKept("the chains before " + alpha.chain());
  }

  private LedgerView requireView(GenesisPairId pair, ChainKind kind) {
    return findView(pair, kind).orElseThrow(() -> FeedProblems.notOpen(kind));
  }

  private Optional<LedgerView> findView(GenesisPairId pair, ChainKind kind) {
    return await(node.view(PairSelector.of(pair), kind));
  }
}
