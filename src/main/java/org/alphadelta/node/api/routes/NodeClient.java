package org.alphadelta.node.api.routes;

import static com.google.common.base.Strings.lenientFormat;
import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.node.root.PairSelector;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Queries the node for the HTTP routes, and waits on the request's thread. If a request names a
 * chain that is unknown or not started yet, the query fails with an HTTP error response.
 */
public final class NodeClient {
  /**
   * A client may write this word in a URL path instead of a network name. It stands for the network
   * that this node currently runs.
   */
  private static final String ANY = "network";

  private static final String GENERATION = "generation";

  private final NodePort node;
  private final BlockSummaries summaries = new BlockSummaries();

  public NodeClient(NodePort node) {
    this.node = node;
  }

  public NodePort node() {
    return node;
  }

  BlockSummaries summaries() {
    return summaries;
  }

  /** Returns a 404 problem with the code {@code unknown-KIND} for a name that does not exist. */
  public static ProblemException notFoundError(String kind, String name, String expected) {
    String found = Call.truncate(name);
    return Problem.of(Status.NOT_FOUND, "unknown-" + kind, found, expected)
        .withDetail("Unknown " + kind + " '" + found + "'. Use " + expected + ".")
        .toException();
  }

  /**
   * Returns the HTTP 404 error for a height that is pruned or does not exist yet.
   *
   * @param kind what was requested: "block" or "state"
   * @param setting the configuration key that controls the pruning, which the error names as a hint
   */
  static ProblemException missingHeightError(
      LedgerView view, long height, String kind, String setting) {
    String found = "height " + height;
    if (height > view.height()) {
      return Problem.of(
              Status.NOT_FOUND, "unknown-height", found, "a height from 1 to " + view.height())
          .withDetail(
              lenientFormat(
                  "Block %s does not exist yet. The chain is at height %s.", height, view.height()))
          .toException();
    }
    return Problem.of(Status.NOT_FOUND, kind + "-not-kept", found, "a more recent height")
        .withDetail("This node no longer stores the " + kind + " at " + found + ".")
        .withHint("Ask another node, or see the setting " + setting + ".")
        .toException();
  }

  public NodeStatus status() {
    return await(node.status());
  }

  public Optional<LedgerView> findView(PairSelector pair, ChainKind kind) {
    return await(node.view(pair, kind));
  }

  /**
   * Returns a chain of the same network and generation as {@code chain}, if the node has it open.
   */
  public Optional<LedgerView> findSiblingChain(ChainId chain, ChainKind kind) {
    return findView(
        new PairSelector(Optional.of(chain.network()), Optional.of(chain.generation())), kind);
  }

  /** Like {@link #requireChain(Call, ChainKind)}, for the chain that the request's path names. */
  LedgerView requireChain(Call call) {
    return requireChain(call, call.chain());
  }

  /**
   * Returns the node's current chain, unless the request selects one from before an upgrade. Fails
   * with an error response if the node does not have that chain open.
   */
  public LedgerView requireChain(Call call, ChainKind kind) {
    PairSelector pair = parsePairSelector(call);
    return findView(pair, kind)
        .orElseThrow(
            () ->
                (pair.equals(PairSelector.RUNNING) ? notOpenProblem(kind) : notStoredProblem(pair))
                    .toException());
  }

  /**
   * Like {@link #requireChain(Call, ChainKind)}, for a route that shows state. A node that its
   * network has left has no current state, so the request must then name the generation.
   */
  LedgerView requireState(Call call, ChainKind kind) {
    LedgerView view = requireChain(call, kind);
    if (parsePairSelector(call).equals(PairSelector.RUNNING) && LeftBehind.isLeft(node, kind)) {
      throw LeftBehind.stateProblem().toException();
    }
    return view;
  }

  /** Returns the node's current chain. Fails with an error response if it is not open yet. */
  LedgerView requireCurrentChain(ChainKind kind) {
    return findView(PairSelector.RUNNING, kind)
        .orElseThrow(() -> notOpenProblem(kind).toException());
  }

  /**
   * Returns {@link LedgerView#wasNotIncludedBySplit} of a transaction's own chain. It asks no
   * actor.
   */
  boolean isTransactionAfterSplit(SignedTransaction signed) {
    return node.feed()
        .view(signed.transaction().chain())
        .filter(view -> view.wasNotIncludedBySplit(signed.id()))
        .isPresent();
  }

  /** Returns all open chains: the running pair, and then ever earlier ones. */
  List<LedgerView> listViews() {
    return await(node.pairs()).stream()
        .map(PairSelector::of)
        .flatMap(
            pair -> Stream.of(ChainKind.values()).flatMap(kind -> findView(pair, kind).stream()))
        .toList();
  }

  /**
   * Returns the request's chain in each stored pair that the request does not rule out, the newest
   * first.
   */
  Stream<LedgerView> viewsNewestFirst(Call call) {
    PairSelector named = parsePairSelector(call);
    String network = call.pathParam("network");
    Stream<PairSelector> pairs =
        named.generation().isPresent()
            ? Stream.of(named)
            : await(node.pairs()).stream()
                .filter(pair -> network.equals(ANY) || network.equals(pair.network().label()))
                .map(PairSelector::of);
    return pairs.flatMap(pair -> findView(pair, call.chain()).stream());
  }

  private static Problem notOpenProblem(ChainKind kind) {
    return Problem.of(Status.UNAVAILABLE, "chain-not-open", kind + " is not open", "an open chain")
        .withDetail("The node has not opened the " + kind + " chain yet.")
        .withHint("GET /v1/node/status shows what the node is waiting for.");
  }

  private Problem notStoredProblem(PairSelector pair) {
    if (node.isDropped(pair)) {
      return Problem.of(Status.NOT_FOUND, "chains-not-kept", pair.toString(), "a later generation")
          .withDetail("This node has left the chains of " + pair + ", and has dropped them.")
          .withHint("Ask a node that keeps more history.");
    }
    return Problem.of(Status.NOT_FOUND, "other-network", pair.toString(), "a stored chain pair")
        .withDetail("This node does not store the chains of " + pair + ".")
        .withHint("GET /v1/node/status lists the node's chains.");
  }

  /**
   * Returns which pair of Alpha and Delta chains a request asks about. A pair is identified by its
   * network and its generation (how often that network's genesis had been replaced). The network
   * comes from the path or from {@code ?network=}, and the generation from {@code ?generation=}.
   */
  private PairSelector parsePairSelector(Call call) {
    Optional<Integer> generation =
        call.queryParam(GENERATION)
            .map(found -> (int) Call.parseNumber(GENERATION, found, 0, Integer.MAX_VALUE));
    Optional<NetworkId> network =
        call.network()
            .filter(named -> !named.equals(ANY))
            .map(
                named ->
                    NetworkId.ofLabel(named)
                        .orElseThrow(() -> otherNetworkProblem(named).toException()))
            .filter(named -> generation.isPresent() || named != node.network());
    return new PairSelector(network, generation);
  }

  /**
   * Returns the genesis that the node has verified and accepted. Fails with status 503 if the node
   * has no such genesis yet.
   */
  ServedGenesis requireGenesis() {
    return await(node.genesis()).orElseThrow(() -> noGenesisError(status().genesis()));
  }

  private static ProblemException noGenesisError(NodeStatus.GenesisProgress progress) {
    String expected = progress.needed() + " attestations of the same genesis pair";
    return Problem.of(Status.UNAVAILABLE, "genesis-not-accepted", progress.sentence(), expected)
        .withDetail("The node has not accepted a genesis yet: " + progress.sentence())
        .toException();
  }

  /**
   * Fails with an error response unless the path parameter {@code network} names the network that
   * this node runs.
   */
  void requireNetwork(Call call) {
    String named = call.pathParam("network");
    if (!named.equals(ANY) && !named.equals(node.network().label())) {
      throw otherNetworkProblem(named).toException();
    }
  }

  private Problem otherNetworkProblem(String named) {
    return Problem.of(
            Status.NOT_FOUND, "other-network", Call.truncate(named), ANY + " or " + node.network())
        .withDetail("This node runs " + node.network() + ", not '" + Call.truncate(named) + "'.");
  }
}
