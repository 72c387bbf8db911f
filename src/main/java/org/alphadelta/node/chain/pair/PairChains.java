package org.alphadelta.node.chain.pair;

import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.chain.mempool.TransactionRelay;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.protocol.genesis.Inheritance;

/**
 * Opens the two chains of a {@link ChainPair}, and holds the open ones. Alpha opens first. A chain
 * that inherits its accounts opens only when they are on disk. Large stores load in the background,
 * so that other chains keep the threads of consensus.
 */
final class PairChains {
  private final OpenChain.Opener opener;
  private final Consumer<ChainKind> loaded;
  private final Map<ChainKind, LoadingChain> loading = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, OpenChain> open = new EnumMap<>(ChainKind.class);
  private final Set<ChainKind> wanted = EnumSet.of(ChainKind.ALPHA);

  /** {@code loaded} is called on another thread when a store has loaded, or has failed to. */
  PairChains(OpenChain.Opener opener, Consumer<ChainKind> loaded) {
    this.opener = opener;
    this.loaded = loaded;
    if (!opener.pair().alpha().header().inheritsAccounts()) {
      open.put(ChainKind.ALPHA, opener.openAlpha());
    }
    startLoadingNext();
  }

  OpenChain.Opener opener() {
    return opener;
  }

  Optional<OpenChain> find(ChainKind kind) {
    return Optional.ofNullable(open.get(kind));
  }

  OpenChain get(ChainKind kind) {
    return find(kind)
        .orElseThrow(() -> new UnsafeState(kind + " of " + opener.pair().id() + " is not open"));
  }

  Map<ChainKind, OpenChain> runningChains() {
    return Collections.unmodifiableMap(open);
  }

  /** Returns whether a chain is open, or is an Alpha chain that is about to open. */
  boolean isStarted(ChainKind kind) {
    return open.containsKey(kind) || (kind == ChainKind.ALPHA && loading.containsKey(kind));
  }

  void submitDraft(ChainPair.Submit submit, boolean isIdle) {
    find(submit.kind())
        .filter(chain -> !isIdle)
        .ifPresentOrElse(
            chain ->
                chain
                    .mempool()
                    .tell(new Mempool.Submit(submit.draft(), submit.deadline(), submit.replyTo())),
            () -> submit.replyTo().ifPresent(to -> to.tell(notOpenResult(submit.kind()))));
  }

  void submitSigned(ChainPair.Broadcast signed) {
    ChainKind kind = signed.transaction().transaction().chain().kind();
    var submit =
        new TransactionRelay.Submit(signed.transaction(), signed.source(), signed.replyTo());
    find(kind)
        .ifPresentOrElse(
            chain -> chain.peerSide().relay().tell(submit),
            () -> signed.replyTo().tell(notOpenResult(kind)));
  }

  private static CommandResult notOpenResult(ChainKind kind) {
    return CommandResult.notReady(
        "The " + kind + " chain is not open on this node yet. Try again later.");
  }

  void enableDelta() {
    wanted.add(ChainKind.DELTA);
    startLoadingNext();
  }

  /** Begins to load the next chain, if it is wanted and can open. */
  void startLoadingNext() {
    Optional<OpenChain> alpha = find(ChainKind.ALPHA);
    ChainKind kind = alpha.isEmpty() ? ChainKind.ALPHA : ChainKind.DELTA;
    if (wanted.contains(kind)
        && !loading.containsKey(kind)
        && opener.hasInitialAccountsOnDisk(kind)) {
      LoadingChain chain = opener.loadInBackground(kind, alpha);
      loading.put(kind, chain);
      chain.whenDone(() -> loaded.accept(kind));
    }
  }

  /** Returns the proof with which a loaded store began. Throws what kept the store from loading. */
  Optional<Inheritance> inheritanceProof(ChainKind kind) {
    return awaitLoaded(kind).store().inheritance();
  }

  /** Starts the actors of a loaded chain. */
  void startActors(ChainKind kind) {
    open.put(kind, opener.startActors(awaitLoaded(kind)));
    startLoadingNext();
  }

  private OpenChain.Loaded awaitLoaded(ChainKind kind) {
    return Objects.requireNonNull(loading.get(kind)).awaitLoaded();
  }

  /** Closes the files, and first waits for one that is still loading. */
  void close() {
    open.values().forEach(chain -> opener.environment().node().stores().remove(chain.store()));
    for (ChainKind kind : List.of(ChainKind.DELTA, ChainKind.ALPHA)) {
      Optional.ofNullable(loading.get(kind))
          .ifPresentOrElse(
              LoadingChain::close, () -> find(kind).ifPresent(chain -> chain.store().close()));
    }
  }
}
