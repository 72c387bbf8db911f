package org.alphadelta.chaos.flood;

import java.io.IOException;

/**
 * What an attacker does at a victim, from its first connection until it is refused or called off.
 */
interface FloodAttack {
  /**
   * Attacks once. It is repeated until the burst ends.
   *
   * @throws IOException when the victim refuses or hangs up
   */
  void at(AttackSession visit) throws IOException, InterruptedException;
}
