package org.alphadelta.chaos.flood;

import java.io.IOException;

/** The behaviour of one attacker against one node. */
interface FloodAttack {
  /**
   * Runs the attack until the node disconnects or the attack period ends. The caller repeats the
   * call until that period is over.
   *
   * @throws IOException if the node refuses or closes the connection
   */
  void at(AttackSession session) throws IOException, InterruptedException;
}
