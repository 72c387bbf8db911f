package org.alphadelta.node.bootstrap;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.bootstrap.GenesisFetcher.FindInheritance;
import org.alphadelta.node.bootstrap.GenesisFetcher.InheritanceFound;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.snapshot.InheritanceFiles;

/**
 * Fetches the accounts that chains inherit, inside the {@link StateFetcher} actor. An {@link
 * InheritanceSearch} chooses each chain's proof, and a {@link StateDownload} fetches the tree of
 * that proof. Alpha and Delta may inherit equal trees, and then share one download.
 *
 * <p>The root of such a tree is certified, so its accounts need no validation. A search never gives
 * up, because a chain's proof may not exist yet.
 */
final class InheritanceDownloads {
  private record Wanted(InheritanceSearch search, FindInheritance request) {}

  private final NodeEnvironment environment;
  private final Set<PeerConnection> peers;
  private final InheritanceFiles files;
  private final Map<ChainId, Wanted> wanted = new LinkedHashMap<>();
  private final Map<Hash, StateDownload> downloads = new LinkedHashMap<>();
  private long ticks;

  InheritanceDownloads(NodeEnvironment environment, Set<PeerConnection> peers) {
    this.environment = environment;
    this.peers = peers;
    this.files = new InheritanceFiles(environment.disk(), environment.home());
  }

  void startSearch(FindInheritance request) {
    ChainId chain = request.pair().id().chain(request.kind());
    loadStoredProof(
        chain,
        wanted.computeIfAbsent(
            chain,
            key ->
                new Wanted(
                    new InheritanceSearch(environment, request.pair(), request.kind(), peers),
                    request)));
  }

  /** Returns the running searches, oldest first. */
  Stream<InheritanceSearch> searches() {
    return wanted.values().stream().map(Wanted::search);
  }

  Optional<InheritanceSearch> findSearch(ChainId chain) {
    return Optional.ofNullable(wanted.get(chain)).map(Wanted::search);
  }

  Stream<StateDownload> downloads() {
    return downloads.values().stream();
  }

  /** Drops the downloads, whose state may no longer match the disk. The next tick resumes them. */
  void resetDownloads() {
    downloads.clear();
  }

  /** Advances time by one tick of {@link StateDownload}, and reports the finished chains. */
  void tick() {
    if (++ticks % InheritanceSearch.ASK_TICKS == 0) {
      wanted.forEach(this::loadStoredProof);
    }
    searches().forEach(InheritanceSearch::tick);
    List<Hash> roots =
        searches()
            .flatMap(one -> one.chosenProof().stream())
            .map(Inheritance::root)
            .distinct()
            .toList();
    downloads.keySet().retainAll(roots);
    for (Hash root : roots) {
      StateDownload download = downloads.computeIfAbsent(root, this::startDownload);
      download.tick();
      if (download.verifyNextChunksIfDownloaded()) {
        List.copyOf(wanted.values()).forEach(one -> saveAndReportIfProven(one, root));
      }
    }
  }

  /** This node's own source chains may have supplied the proof and the tree in the meantime. */
  private void loadStoredProof(ChainId chain, Wanted one) {
    Optional<Inheritance> stored = files.readProof(chain);
    if (stored.isPresent()) {
      Hash root = stored.get().root();
      environment.stores().onTreeRequested(root);
      boolean isNew = one.search().tryAdoptStoredProof(stored.get());
      downloads
          .values()
          .removeIf(download -> download.hasRoot(root) && (isNew || !download.hasOutline()));
    }
  }

  private StateDownload startDownload(Hash root) {
    files.trees().markInherited(root);
    if (root.equals(StateTree.EMPTY.root().hash())) {
      files.trees().write(StateTree.EMPTY, () -> {});
    }
    return new StateDownload(files.trees(), root, peers, StateDownload.Admission.ALL);
  }

  private void saveAndReportIfProven(Wanted one, Hash storedRoot) {
    GenesisPairId pair = one.request().pair().id();
    ChainId chain = pair.chain(one.request().kind());
    Optional<Inheritance> proof =
        one.search()
            .chosenProof()
            .filter(chosen -> chosen.root().equals(storedRoot))
            .filter(
                chosen ->
                    chosen instanceof Inheritance.FromSource
                        || !environment.trust().isCommitteePollPending(chain));
    if (proof.isEmpty()) {
      return;
    }
    files.saveProof(chain, proof.get());
    wanted.remove(chain);
    if (wanted.isEmpty()) {
      downloads.clear();
    }
    LogCode.GENESIS_INHERITANCE_FETCHED.log(
        "fetched the accounts that {} inherits, with root {}", chain, storedRoot.brief());
    one.request().replyTo().tell(new InheritanceFound(pair, proof.get()));
  }
}
