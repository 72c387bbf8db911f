package org.alphadelta.chaos.flood;

import java.io.IOException;

/** The behaviour of one attacker against one node. */
interface FloodAttack {
  /**
   * Runs the attack until the attacked node disconnects or the attack period ends. After a
   * disconnect, the caller calls this method again.
   *
   * @throws IOException if the node refuses or closes the connection
   */
  void run(AttackSession session) throws IOException, InterruptedException;
}
