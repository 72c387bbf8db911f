package org.alphadelta.node.api.routes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.http.Turn;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.protocol.governance.ChangeOutlook;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeRejections;
import org.alphadelta.protocol.governance.ChangeRules;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.ValidatorChanges;

/**
 * Alpha's committee and changes at one height, with the validators that this node has seen lately.
 */
public record CommitteeView(
    LedgerView alpha, Set<PublicKey> seen, List<NodeStatus.ChainProgress> chains) {
  /** Whoever signed one of this many newest blocks is running, even if its messages are not. */
  private static final int NEWEST_BLOCKS = 3;

  /** Returns the view of the Alpha chain that a request names. */
  static CommitteeView read(NodeClient client, Call call) {
    return of(client, client.requireChain(call, ChainKind.ALPHA), call.turn());
  }

  public static CommitteeView ofRunning(NodeClient client) {
    return of(client, client.requireCurrentChain(ChainKind.ALPHA), Turn.UNLIMITED);
  }

  /**
   * Finds the validators that are running. Commit certificates alone would leave out the slowest
   * validators and every newcomer, and connections alone those behind other nodes. A member whose
   * consensus messages have stopped does not count merely because it is connected.
   */
  static CommitteeView of(NodeClient client, LedgerView alpha, Turn turn) {
    NodeStatus status = turn.query(client.node()::status);
    Map<PublicKey, Long> signed = client.summaries().readLastSignedHeights(alpha);
    Set<PublicKey> seen = new TreeSet<>(signed.keySet());
    status.peers().forEach(peer -> peer.validator().ifPresent(seen::add));
    status.chains().stream()
        .filter(chain -> chain.genesis().equals(alpha.chain().genesis()))
        .map(NodeStatus.ChainProgress::liveness)
        .flatMap(
            now ->
                Stream.concat(
                    now.missing().stream().map(Liveness.Missing::validator),
                    now.notSigning().stream()))
        .filter(key -> signed.getOrDefault(key, Long.MIN_VALUE) <= alpha.height() - NEWEST_BLOCKS)
        .forEach(seen::remove);
    status.validator().ifPresent(seen::add);
    return new CommitteeView(alpha, seen, status.chains());
  }

  /** Returns the margin that the status shows for a chain. */
  int quorumMargin(LedgerView chain) {
    return chains.stream()
        .filter(one -> one.genesis().equals(chain.chain().genesis()))
        .mapToInt(NodeStatus.ChainProgress::quorumMargin)
        .findFirst()
        .orElse(chain.nextCommittee().toleratedFaults());
  }

  public NetworkId network() {
    return alpha.chain().network();
  }

  public Committee committee() {
    return alpha.nextCommittee();
  }

  public ValidatorChanges changes() {
    return alpha.state().governance().changes();
  }

  /** Returns a change, or fails with status 404. */
  public ChangeProposal requireChange(Hash id) {
    return changes()
        .get(id)
        .orElseThrow(
            () ->
                Problem.of(
                        Status.NOT_FOUND,
                        ChangeRejections.UNKNOWN_CHANGE,
                        id.hex(),
                        "the id of a validator change")
                    .withDetail("This chain has no validator change " + id + ".")
                    .withHint(
                        "`adn proposal list` and GET /v1/validators/changes list the changes.")
                    .toException());
  }

  /** Returns the outlook of a change on the chain, or empty if it is neither open nor scheduled. */
  public Optional<ChangeOutlook> predictEffect(ChangeProposal proposal) {
    return Optional.of(proposal)
        .filter(one -> one.status().isPending() && isPossible(one.change()))
        .map(
            one ->
                ChangeOutlook.of(
                    one, alpha.state().governance(), committee(), alpha.height(), seen));
  }

  /** Returns the outlook of a new change, or empty if the chain would refuse the change. */
  public Optional<ChangeOutlook> predictEffect(ValidatorChange change) {
    return Optional.of(change.mapMemberKey(key -> changes().newestKey(key, committee())))
        .filter(this::isPossible)
        .map(one -> ChangeOutlook.of(one, alpha.state().governance(), committee(), seen));
  }

  private boolean isPossible(ValidatorChange change) {
    return ChangeRules.checkApplicable(change, committee(), changes()).isEmpty();
  }
}
