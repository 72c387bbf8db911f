package org.alphadelta.actor.genesis;

import akka.actor.typed.ActorRef;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.genesis.GenesisFetcher.FindInheritance;
import org.alphadelta.actor.genesis.GenesisFetcher.InheritanceFound;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.genesis.Inheritance;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.ledger.tree.StateTree;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.chain.InheritanceFiles;
import org.alphadelta.wire.StateMessage;

/**
 * Fetches the accounts that chains inherit, inside the {@link StateFetcher} actor. An {@link
 * InheritanceSearch} chooses each chain's proof, and a {@link StateDownload} fetches the tree of
 * that proof. Alpha and Delta may inherit equal trees, and then share one download.
 *
 * <p>The root of such a tree is certified, so its accounts need no validation. A search never gives
 * up, because a chain's proof may not exist yet.
 */
final class InheritanceDownloads {
  private record Wanted(InheritanceSearch search, Set<ActorRef<InheritanceFound>> waiting) {}

  private final NodeEnvironment environment;
  private final InheritanceFiles files;
  private final Map<ChainId, Wanted> wanted = new LinkedHashMap<>();
  private final Map<Hash, StateDownload> downloads = new LinkedHashMap<>();
  private List<UpgradeCertificate> certificates = List.of();

  InheritanceDownloads(NodeEnvironment environment) {
    this.environment = environment;
    this.files = new InheritanceFiles(environment.disk(), environment.home());
  }

  boolean isIdle() {
    return wanted.isEmpty();
  }

  void find(FindInheritance request, Collection<PeerConnection> peers) {
    ChainId chain = request.pair().id().chain(request.kind());
    Wanted one =
        wanted.computeIfAbsent(
            chain,
            key ->
                new Wanted(
                    new InheritanceSearch(environment, request.pair(), request.kind()),
                    new LinkedHashSet<>()));
    one.waiting().add(request.replyTo());
    one.search().certified(certificates);
    ask(chain, one.search(), peers);
  }

  void certified(List<UpgradeCertificate> held) {
    certificates = held;
    wanted.values().forEach(one -> one.search().certified(held));
  }

  void opened(PeerConnection connection) {
    wanted.values().forEach(one -> one.search().ask(List.of(connection)));
  }

  void closed(PeerConnection connection) {
    wanted.values().forEach(one -> one.search().closed(connection));
    downloads.values().forEach(download -> download.closed(connection));
  }

  /** Drops the downloads, whose state may no longer match the disk. The next tick resumes them. */
  void restart() {
    downloads.clear();
  }

  /** Handles a peer's proof. Returns the reason if the peer should be dropped. */
  Optional<Rejection> offered(PeerConnection from, StateMessage.InheritanceResponse response) {
    return Optional.ofNullable(wanted.get(response.chain()))
        .flatMap(one -> one.search().offered(from, response.content()));
  }

  /** Handles an ancestor proof. Returns the reason if the peer should be dropped. */
  Optional<Rejection> linked(
      PeerConnection from,
      StateMessage.AncestorResponse response,
      Collection<PeerConnection> peers) {
    return Optional.ofNullable(wanted.get(response.query().chain()))
        .flatMap(one -> one.search().linked(from, response, peers));
  }

  /** Names what the oldest search lacks, for the operator. */
  Optional<String> missing() {
    return wanted.values().stream().findFirst().map(one -> one.search().missing());
  }

  /** Handles an outline or a chunk. Returns the reason if the peer should be dropped. */
  Optional<Rejection> take(
      PeerConnection from, Hash tree, StateAnswer answer, Collection<PeerConnection> peers) {
    return download(tree).flatMap(download -> download.take(from, answer, peers));
  }

  Optional<StateDownload> download(Hash tree) {
    return Optional.ofNullable(downloads.get(tree));
  }

  /** Advances time by one tick of {@link StateDownload}, and reports the finished chains. */
  void tick(Collection<PeerConnection> peers) {
    wanted.forEach(
        (chain, one) -> {
          if (one.search().tick(peers)) {
            ask(chain, one.search(), peers);
          }
        });
    List<Hash> roots =
        wanted.values().stream()
            .flatMap(one -> one.search().chosen().stream())
            .map(Inheritance::root)
            .distinct()
            .toList();
    downloads.keySet().retainAll(roots);
    for (Hash root : roots) {
      StateDownload download = downloads.computeIfAbsent(root, this::start);
      download.tick(peers);
      if (download.verify()) {
        List.copyOf(wanted.keySet()).forEach(chain -> finish(chain, root));
      }
    }
  }

  /** This node's own source chains may have supplied the proof and the tree in the meantime. */
  private void ask(ChainId chain, InheritanceSearch search, Collection<PeerConnection> peers) {
    Optional<Inheritance> stored = files.proof(chain);
    if (stored.isPresent()) {
      Hash root = stored.get().root();
      environment.stores().requested(root);
      if (search.stored(stored.get())
          || download(root).filter(one -> !one.hasOutline()).isPresent()) {
        downloads.remove(root);
      }
    }
    search.ask(peers);
  }

  private StateDownload start(Hash root) {
    files.trees().keepInherited(root);
    if (root.equals(StateTree.EMPTY.root().hash())) {
      files.trees().write(StateTree.EMPTY, () -> {});
    }
    return new StateDownload(files.trees(), root);
  }

  private void finish(ChainId chain, Hash storedRoot) {
    Optional<Wanted> one = Optional.ofNullable(wanted.get(chain));
    one.flatMap(it -> it.search().chosen())
        .filter(proof -> proof.root().equals(storedRoot))
        .filter(
            proof ->
                proof instanceof Inheritance.FromSource || !environment.trust().awaitsPoll(chain))
        .ifPresent(proof -> finish(chain, one.orElseThrow(), proof));
  }

  private void finish(ChainId chain, Wanted one, Inheritance proof) {
    files.offer(chain, proof);
    wanted.remove(chain);
    if (wanted.isEmpty()) {
      downloads.clear();
    }
    LogCode.GENESIS_INHERITANCE_FETCHED.log(
        "fetched the accounts that {} inherits, with root {}", chain, proof.root().brief());
    one.waiting().forEach(to -> to.tell(new InheritanceFound(one.search().pair().id(), proof)));
  }
}
