package org.alphadelta.node.api.routes;

import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * The refusals of a node whose chain has the standing {@link ChainStanding#LEFT}. Their status is
 * 503, because a client should send the same request to another node, and not give a payment up.
 */
public final class LeftBehind {
  /** The code of each refusal. It is also that of the node's condition. */
  public static final String CODE = ConditionCode.LEFT_BEHIND.label();

  /** The query parameter with which a client pays on the old chain anyway. */
  public static final String AFTER_SPLIT = "after_split";

  static final String SENTENCE =
      "An upgrade has replaced this node's chains, and the node has not moved with its network. Its operator can run 'adn upgrade follow', or stay by setting adn.genesis.follow to chain.";

  private LeftBehind() {}

  /** Adds {@link #AFTER_SPLIT} to a route that takes payments. */
  public static HttpOperation withAfterSplitQuery(HttpOperation operation) {
    return operation.withQuery(
        AFTER_SPLIT,
        "If true, a node that an upgrade has left behind takes transfers, although they do not count.");
  }

  public static boolean isLeft(NodePort node, ChainKind kind) {
    return node.standing(kind) == ChainStanding.LEFT;
  }

  /** Only transfers are refused, because the remaining validators still govern the old chains. */
  static boolean refuses(NodePort node, Call call, SignedTransaction signed) {
    return !call.queryFlag(AFTER_SPLIT)
        && signed.transaction().payload() instanceof Payload.TransferPublic
        && isLeft(node, signed.transaction().chain().kind());
  }

  public static Problem paymentProblem() {
    return problem()
        .withHint(
            "Use a node of the new chains. An earlier attempt may have paid before the split, so look for it first.");
  }

  static Problem stateProblem() {
    return problem()
        .withHint("Ask a node of the new chains. A request with ?generation= reads the old ones.");
  }

  private static Problem problem() {
    return Problem.of(Status.UNAVAILABLE, CODE, SENTENCE, "");
  }
}
