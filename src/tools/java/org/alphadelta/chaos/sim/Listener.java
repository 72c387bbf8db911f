package org.alphadelta.chaos.sim;

import org.alphadelta.consensus.message.CommitCertificate;

/** Receives notifications from the honest nodes of a simulated run. */
interface Listener {
  /** Called when a node has stored a block of the given chain. */
  void decided(HonestNode node, SimWorld world, CommitCertificate certificate);
}
