package org.alphadelta.chaos.scenario;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.NetworkId;

/**
 * What an operation asks of the network, in the terms of the network's own rules. The checker works
 * out from a request and the blocks whether the nodes had to grant it or to refuse it. A request
 * predicts nothing. Most operations only work on machines, and make none.
 */
public sealed interface Request {
  /**
   * @param races whether the operators first win a vote on another fee
   */
  record CommitteeChange(Change change, boolean races) implements Request {}

  /** The operation's arguments are the new values, by the names of their options. */
  record NewParameters() implements Request {}

  /**
   * The terms of an upgrade proposal, and how the operators vote on it.
   *
   * @param target the network of the new chains, or empty for the same one
   * @param kept the validators that the new committee lists even without their Yes
   * @param promoted the public validators that become governors
   * @param inherits whether the new chains inherit the accounts
   * @param awaitsDecision whether the operation lasts until the activation height
   */
  record Upgrade(
      Optional<NetworkId> target,
      List<String> no,
      List<String> absent,
      List<String> kept,
      List<String> promoted,
      List<String> newcomers,
      boolean inherits,
      long minGovernors,
      long minPublic,
      boolean awaitsDecision)
      implements Request {}

  /**
   * A new node asks for the chains.
   *
   * @param pins "first", "latest", "recent" or "governors"
   * @param peers the peers that it is given, or empty for all
   * @param stays whether it stays on the chains of its pin file
   */
  record Join(String node, String pins, List<String> peers, boolean stays) implements Request {}

  /** A node that an upgrade has left behind asks for the newest chains. */
  record Follow() implements Request {}

  /** Sends credits from the node's first account. */
  record Transfer(long credits) implements Request {}

  /** The survivors of a lost quorum found a new network with new nodes. */
  record Restart(List<String> lost, List<String> founders) implements Request {}
}
