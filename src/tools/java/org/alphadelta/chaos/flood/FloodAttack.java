package org.alphadelta.chaos.flood;

import java.io.IOException;

/** The behaviour of one attacker against one victim node. */
interface FloodAttack {
  /**
   * Runs the attack until the victim disconnects or the burst ends. The caller repeats the call
   * while the burst lasts.
   *
   * @throws IOException if the victim refuses or closes the connection
   */
  void at(AttackSession session) throws IOException, InterruptedException;
}
