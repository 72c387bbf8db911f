package org.alphadelta.chaos.scenario;

import java.util.List;
import java.util.Set;

/** Tells what an operation can rely on in a stage, whatever the faulty nodes do. */
public record SafetyMargin(Stage stage, Set<String> faulty) {
  public SafetyMargin after(OperationCall operation) {
    return new SafetyMargin(operation.expectedAfter(stage), faulty);
  }

  public boolean isHonest(String node) {
    return !faulty.contains(node);
  }

  public List<String> honest(List<String> nodes) {
    return nodes.stream().filter(this::isHonest).toList();
  }

  /** Returns whether the honest running governors can approve a proposal, or attest a genesis. */
  public boolean canApprove() {
    return stage.hasGovernorSupermajority(honest(stage.signing()));
  }

  /**
   * Returns whether the honest running validators of some chains are a quorum without one node,
   * which may be "".
   */
  public boolean hasHonestQuorumWithout(PairName pair, String without) {
    return 3 * honest(stage.signing(pair)).stream().filter(node -> !node.equals(without)).count()
        > 2L * stage.members(pair).size();
  }

  /** A signer suspends itself when a certificate shows it a forged vote of its validator. */
  public boolean canSignTransactions(String node) {
    return isHonest(node) || !stage.committee().hasSigner(node);
  }

  /** Returns whether other nodes serve all blocks up to the newest ones of these chains. */
  public boolean hasPeerServingAllBlocks(String node, PairName place) {
    List<String> serving =
        honest(stage.running()).stream()
            .filter(
                other ->
                    !other.equals(node)
                        && !stage.forecast().lagging().contains(other)
                        && !stage.deployment().pruned().contains(other)
                        && !stage.deployment().sentries().containsKey(other))
            .toList();
    return serving.stream().anyMatch(other -> stage.pairOf(other) == place)
        && (stage.pair() == stage.foundingPair()
            || serving.stream()
                .filter(stage.forecast().keepers()::contains)
                .anyMatch(stage.signing()::contains));
  }

  /**
   * Returns whether a node gets over the loss of its blocks and its signing state. If the chains
   * wait for it, only honest peers can show it its last messages.
   */
  public boolean canRecoverFromDiskLoss(String node) {
    PairName place = stage.pairOf(node);
    List<String> members = stage.members(place);
    return isHonest(node)
        && hasPeerServingAllBlocks(node, place)
        && (hasHonestQuorumWithout(place, node)
            || (members.size() > 1 && honest(stage.signing(place)).equals(members)));
  }

  /** Returns whether another key has taken the place of a node's key. */
  public boolean isReplaced(String node) {
    return stage.forecast().past().stream()
        .flatMap(one -> one.change().stream())
        .anyMatch(change -> change.replaces(node));
  }
}
