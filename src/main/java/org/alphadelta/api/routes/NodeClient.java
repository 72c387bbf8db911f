package org.alphadelta.api.routes;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.alphadelta.actor.chain.LedgerView;
import org.alphadelta.actor.genesis.ServedGenesis;
import org.alphadelta.actor.node.NodePort;
import org.alphadelta.actor.node.NodeStatus;
import org.alphadelta.actor.node.PairName;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.Status;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;

/** Queries the node, and turns "not yet" and "not this network" into problems. */
public final class NodeClient {
  /** Stands for the network this node runs, whichever that is. */
  private static final String ANY = "network";

  private static final String GENERATION = "generation";

  private final NodePort node;

  public NodeClient(NodePort node) {
    this.node = node;
  }

  NodePort node() {
    return node;
  }

  CompletionStage<NodeStatus> status() {
    return node.status();
  }

  /** Queries the chain that the call names, of the pair that it names. */
  <T> CompletionStage<T> chainOf(Call call, Function<LedgerView, T> question) {
    return chain(call, call.chain(), question);
  }

  /** Queries a chain of the pair that the call names; a problem while its ledger is not open. */
  <T> CompletionStage<T> chain(Call call, ChainKind kind, Function<LedgerView, T> question) {
    PairName pair = pair(call);
    return node.read(pair, kind, question)
        .thenApply(
            found ->
                found.orElseThrow(
                    () ->
                        (pair.equals(PairName.RUNNING) ? notOpen(kind) : notHere(pair))
                            .exception()));
  }

  private static Problem notOpen(ChainKind kind) {
    return Problem.of(
            Status.UNAVAILABLE, "chain-not-open", "no ledger of " + kind + " yet", "an open one")
        .withHint("GET /v1/node/status says what the node waits for");
  }

  private static Problem notHere(PairName pair) {
    return Problem.of(
            Status.NOT_FOUND, "other-network", pair.toString(), "a pair that this node has")
        .withHint("GET /v1/node/status lists them");
  }

  /** The pair of {@code {network}} or {@code ?network=}, and {@code ?generation=}. */
  private PairName pair(Call call) {
    Optional<Integer> generation =
        call.text(GENERATION)
            .map(found -> (int) Call.number(GENERATION, found, 0, Integer.MAX_VALUE));
    Optional<NetworkId> network =
        call.network()
            .filter(named -> !named.equals(ANY))
            .map(named -> NetworkId.ofLabel(named).orElseThrow(() -> other(named).exception()))
            .filter(named -> generation.isPresent() || named != node.network());
    return new PairName(network, generation);
  }

  /** The accepted genesis; a problem while there is none. */
  CompletionStage<ServedGenesis> genesis() {
    return node.genesis()
        .thenCombine(
            node.status(),
            (found, status) ->
                found.orElseThrow(
                    () ->
                        Problem.of(
                                Status.UNAVAILABLE,
                                "genesis-not-accepted",
                                status.genesis().sentence(),
                                status.genesis().needed() + " attestations of one pair")
                            .exception()));
  }

  /** A problem unless the call's {@code {network}} is the one this node runs. */
  void requireNetwork(Call call) {
    String named = call.pathParam("network");
    if (!named.equals(ANY) && !named.equals(node.network().label())) {
      throw other(named).exception();
    }
  }

  private Problem other(String named) {
    return Problem.of(
        Status.NOT_FOUND, "other-network", Call.brief(named), ANY + " or " + node.network());
  }
}
