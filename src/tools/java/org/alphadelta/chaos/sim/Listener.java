package org.alphadelta.chaos.sim;

import org.alphadelta.consensus.message.CommitCertificate;

/** Receives events of the nodes in a simulated run. */
interface Listener {
  /** A node has stored another block of this world's chain. */
  void decided(HonestNode node, SimWorld world, CommitCertificate certificate);

  /** A message was refused. */
  void refused();
}
