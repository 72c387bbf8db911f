package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.node.bootstrap.StateFetcher.Checked;
import org.alphadelta.node.bootstrap.StateFetcher.Fetched;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.storage.chain.snapshot.StateFiles;

/**
 * Decides which accounts {@link StateFetcher} downloads, for a genesis and for proposals.
 *
 * <p>All wanted trees are downloaded side by side, so a tree that nobody has delays no other. Their
 * number is bounded by the open proposals, which name at most two each.
 */
final class WantedAccounts {
  /**
   * Decides which of several claims about one root is downloaded first: the greatest. A download
   * with too small a count may refuse every outline, and would then block the true claim.
   */
  private static final Comparator<AccountsDownload.Wanted> PRIORITY =
      Comparator.comparing((AccountsDownload.Wanted wanted) -> !wanted.budgeted())
          .thenComparingLong(wanted -> wanted.named().count());

  private final NodeEnvironment environment;
  private final StateFiles files;
  private final Set<PeerConnection> connections;
  private final Map<Hash, AccountsDownload> downloads = new LinkedHashMap<>();

  /** The accounts of the genesis that this node joins, with the actors that wait for them. */
  private final Map<AccountsRoot, Set<ActorRef<Fetched>>> forGenesis = new LinkedHashMap<>();

  private final List<AccountsDownload.Wanted> forProposals = new ArrayList<>();
  private Optional<ActorRef<Checked>> proposalFiles = Optional.empty();

  /** The trees for which a call of {@link #validateNextChunk} is on its way. */
  private final Set<Hash> checking = new HashSet<>();

  private final Set<Hash> permanent = new HashSet<>();

  /** True if the downloads must be compared with the wanted accounts again. */
  private boolean scheduleDue;

  /** {@code connections} is a live view of the peers that may be asked. */
  WantedAccounts(NodeEnvironment environment, StateFiles files, Set<PeerConnection> connections) {
    this.environment = environment;
    this.files = files;
    this.connections = connections;
  }

  void addForGenesis(StateFetcher.Fetch fetch) {
    forGenesis.computeIfAbsent(fetch.accounts(), key -> new LinkedHashSet<>()).add(fetch.replyTo());
    keepPermanently(fetch.accounts().root());
  }

  void replaceForProposals(StateFetcher.Download download) {
    forProposals.clear();
    forProposals.addAll(download.accounts());
    proposalFiles = Optional.of(download.replyTo());
    scheduleDue = true;
  }

  void keepPermanently(Hash root) {
    permanent.add(root);
    scheduleDue = true;
  }

  /** Returns the accounts without which this node cannot join, if it lacks any. */
  Optional<AccountsRoot> findMissingForGenesis() {
    return forGenesis.keySet().stream().findFirst();
  }

  boolean isIdle() {
    return downloads.isEmpty();
  }

  Stream<StateDownload> downloads() {
    return downloads.values().stream().map(AccountsDownload::download);
  }

  void tick() {
    downloads.values().forEach(AccountsDownload::tick);
  }

  /** Drops all downloads. {@link #reconcileAndTakeTreesToValidate} begins them again. */
  void resetDownloads() {
    downloads.clear();
    scheduleDue = true;
  }

  /** Removes the downloads that are over, and replies to the actors that wait for them. */
  void removeAndReportFinished() {
    for (AccountsDownload download : List.copyOf(downloads.values())) {
      if (download.isFinished()) {
        removeDownloadAndReply(download.wanted().named(), download.invalidReason());
      }
    }
  }

  /**
   * Starts and cancels downloads. Returns the trees that now need a call of {@link
   * #validateNextChunk}.
   */
  List<Hash> reconcileAndTakeTreesToValidate() {
    while (scheduleDue) {
      scheduleDue = false;
      reconcileDownloads();
    }
    List<Hash> due =
        downloads.entrySet().stream()
            .filter(one -> one.getValue().isValidating() && !checking.contains(one.getKey()))
            .map(Map.Entry::getKey)
            .toList();
    checking.addAll(due);
    return due;
  }

  void validateNextChunk(Hash tree) {
    checking.remove(tree);
    Optional.ofNullable(downloads.get(tree))
        .filter(AccountsDownload::isValidating)
        .ifPresent(AccountsDownload::validateNextChunk);
  }

  private void reconcileDownloads() {
    permanent.forEach(files::markPermanent);
    Map<Hash, AccountsDownload.Wanted> first = new LinkedHashMap<>();
    Stream.concat(
            forGenesis.keySet().stream().map(named -> new AccountsDownload.Wanted(named, false)),
            forProposals.stream())
        .forEach(one -> first.merge(one.named().root(), one, BinaryOperator.maxBy(PRIORITY)));
    downloads.entrySet().removeIf(one -> !one.getValue().wanted().equals(first.get(one.getKey())));
    first.keySet().removeAll(downloads.keySet());
    first.values().forEach(this::startDownload);
  }

  private void startDownload(AccountsDownload.Wanted wanted) {
    AccountsRoot named = wanted.named();
    if (files.hasValidatedAccounts(named)) {
      removeDownloadAndReply(named, Optional.empty());
      return;
    }
    if (!permanent.contains(named.root())) {
      files.markProposalOnlyIfNew(named.root());
    }
    AccountsDownload download =
        new AccountsDownload(files, wanted, environment.budget(), connections);
    downloads.put(named.root(), download);
    download.tick();
  }

  private void removeDownloadAndReply(AccountsRoot named, Optional<Rejection> invalid) {
    downloads.remove(named.root());
    scheduleDue = true;
    Optional.ofNullable(forGenesis.remove(named))
        .ifPresent(waiting -> waiting.forEach(to -> to.tell(new Fetched(named.root(), invalid))));
    if (forProposals.removeIf(wanted -> wanted.named().equals(named))) {
      proposalFiles.ifPresent(to -> to.tell(new Checked(named, invalid)));
    }
  }
}
