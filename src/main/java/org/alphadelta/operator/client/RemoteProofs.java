package org.alphadelta.operator.client;

import com.google.common.collect.Streams;
import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.api.routes.LeftBehind;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.tree.StateKey;
import tools.jackson.databind.JsonNode;

/**
 * Fetches state proofs from one untrusted node for a {@link LightClient}. The node's validator
 * changes are downloaded and verified once.
 */
public final class RemoteProofs {
  private static final Duration PAUSE = Duration.ofMillis(250);

  /** How long to ask again if a change took effect between two requests, in milliseconds. */
  private static final long RACE_MILLIS = 1_000;

  /** How long to wait for Delta to make a change that Alpha has made, in milliseconds. */
  private static final long CATCH_UP_MILLIS = 10_000;

  /** The chains that requests ask about. */
  private enum Scope {
    /** The chains that the node runs, unless its network has left them. */
    CURRENT,
    RUNNING,
    EARLIER
  }

  private final NodeHttpClient node;
  private final LightClient client;
  private final Scope scope;
  private final Map<ChainKind, ChainTrust> followed = new EnumMap<>(ChainKind.class);
  private final Map<Hash, CommitteeChange> changes = new HashMap<>();

  /** Asks about the chains that the node runs, even if its network has left them. */
  public RemoteProofs(NodeHttpClient node, LightClient client) {
    this(node, client, Scope.RUNNING);
  }

  private RemoteProofs(NodeHttpClient node, LightClient client, Scope scope) {
    this.node = node;
    this.client = client;
    this.scope = scope;
  }

  /** Asks for current state, which a node refuses with exit code 3 if its network has left it. */
  public static RemoteProofs ofCurrentState(NodeHttpClient node, LightClient client) {
    return new RemoteProofs(node, client, Scope.CURRENT);
  }

  /**
   * Starts from a pin file as {@link RemoteGenesis#verifyByHashOrAttestations} does, or else from
   * the node's own genesis.
   */
  public static RemoteProofs of(NodeHttpClient node, Optional<Path> pins) throws ConfigException {
    return new RemoteProofs(
        node,
        pins.isPresent()
            ? RemoteGenesis.verifyByHashOrAttestations(
                node, RemoteGenesis.Root.read(pins.get()), RemoteGenesis.Own.NONE)
            : RemoteGenesis.createClientTrustingGenesis(node, RemoteGenesis.fetchPair(node)));
  }

  /** Asks about the chains that the node ran before an upgrade. */
  public RemoteProofs forPredecessor(GenesisPair predecessor) {
    LightClient earlier = client.forPredecessor(predecessor);
    earlier.addCertificates(RemoteGenesis.fetchUpgradeCertificates(node));
    return new RemoteProofs(node, earlier, Scope.EARLIER);
  }

  public NodeHttpClient node() {
    return node;
  }

  public LightClient client() {
    return client;
  }

  /**
   * Requests an entry at the node's latest height. Fails like {@link ProvenEntry#verify}, and with
   * exit code 3 if the node proves another key. Blocks for up to ten seconds during a change.
   */
  public ProvenEntry fetchProvenEntry(StateKey at) {
    return fetchAndCheckWithRetry(at, entry -> entry.checkHistoryAndNotBehind(client));
  }

  /**
   * Proves the newest header and the changes that lead to it, which come with the proof of any
   * account.
   */
  public ProvenEntry fetchProvenHead(ChainKind kind) {
    return fetchProvenEntry(accountKey(kind, client.pair().committee().keys().getFirst()));
  }

  /**
   * Like {@link #fetchProvenEntry}, for an account, but accepts a chain that has stalled before a
   * change of the other chain.
   */
  public ProvenEntry fetchProvenAccountAllowingLag(ChainKind kind, PublicKey owner) {
    return fetchAndCheckWithRetry(
        accountKey(kind, owner), entry -> entry.checkAgainstKnownHistory(client));
  }

  public StateKey accountKey(ChainKind kind, PublicKey owner) {
    return new ChainReader(node, client.pair().id().chain(kind)).accountKey(owner);
  }

  /**
   * Returns the newest validator change or split that was verified for one of this node's entries.
   */
  public Optional<CommitteeChange> findLastCommitteeChange(ProvenEntry entry) {
    return entry
        .split()
        .map(SplitProof::asChange)
        .or(() -> Streams.findLast(entry.trust().changes().values().stream()).map(changes::get));
  }

  /**
   * Returns whether the node says that a chain which inherits its accounts has no block yet, so
   * that nothing can be proven. Fails with exit code 3 if a later block is known.
   */
  public boolean isInheritingChainWithoutBlocks(ChainKind kind) {
    boolean awaits =
        client.pair().of(kind).header().inheritsAccounts()
            && get(kind.label() + "/height/latest").path("height").asLong(0) == 0;
    if (awaits) {
      LightClient.throwIfRejected(
          client.checkGenesisNotOutdated(client.pair().id().chain(kind)), node);
    }
    return awaits;
  }

  private ProvenEntry fetchAndCheckWithRetry(
      StateKey at, Function<ProvenEntry, Optional<Rejection>> check) {
    ProvenEntry entry = fetchEntryAndVerifySignatures(at);
    MonotonicClock clock = MonotonicClock.system();
    long began = clock.millis();
    while (clock.millis() - began
        < check.apply(entry).map(RemoteProofs::retryWindowMillis).orElse(0L)) {
      Uninterruptibles.sleepUninterruptibly(PAUSE);
      entry = fetchEntryAndVerifySignatures(at);
    }
    LightClient.throwIfRejected(check.apply(entry), node);
    return entry;
  }

  private static long retryWindowMillis(Rejection rejection) {
    return switch (rejection.code()) {
      case Trust.BEFORE_CHECKPOINT -> RACE_MILLIS;
      case LightClient.BEHIND -> CATCH_UP_MILLIS;
      default -> 0;
    };
  }

  private ProvenEntry fetchEntryAndVerifySignatures(StateKey at) {
    record Stated(long height) {}
    ChainKind kind = ProvenEntry.chainKindOf(at);
    JsonNode entry =
        get(
            "program/"
                + at.program()
                + "/mapping/"
                + at.mapping()
                + "/"
                + at.key()
                + "?proof=true");
    long height = node.decodeJson(entry, Stated.class).height();
    Optional<JsonNode> block =
        height == 0 ? Optional.empty() : Optional.of(get(kind.label() + "/block/" + height));
    ChainTrust claim = fetchAndVerifyChanges(kind, ProvenEntry.claimedCommitteeChangeCount(entry));
    ProvenEntry signed = ProvenEntry.verifySignaturesAndHashes(client, claim, entry, block, node);
    signed.requireKey(at, node);
    return signed;
  }

  /** The last page may hold more changes than were asked for. They count too. */
  private ChainTrust fetchAndVerifyChanges(ChainKind kind, int wanted) {
    ChainTrust claim = followed.computeIfAbsent(kind, client::createGenesisChainTrust);
    while (claim.changes().size() < Math.min(wanted, History.MAX_CHANGES)) {
      List<CommitteeChange> page =
          ProvenEntry.decodeCommitteeChanges(
              get(kind.label() + "/committee-changes?from=" + claim.changes().size()), node);
      if (page.isEmpty()) {
        throw OperatorError.no(node + " withholds validator changes. Try another node.");
      }
      claim = ProvenEntry.verifyCommitteeChanges(claim, page, node);
      client.addCommitteeHistory(claim, Optional.empty());
      followed.put(kind, claim);
      page.forEach(change -> changes.put(change.header().hash(), change));
    }
    return claim;
  }

  private JsonNode get(String route) {
    if (scope != Scope.EARLIER) {
      try {
        return node.get("/network/" + route);
      } catch (OperatorError failure) {
        if (scope == Scope.CURRENT || !failure.hasCode(LeftBehind.CODE)) {
          throw failure;
        }
      }
    }
    GenesisPairId id = client.pair().id();
    String generation = (route.contains("?") ? "&" : "?") + "generation=" + id.generation();
    return node.get("/" + id.network() + "/" + route + generation);
  }
}
