package org.alphadelta.chaos.behavior;

import org.alphadelta.chaos.history.Transmission;

/**
 * Sees all messages between the honest node inside a Byzantine node and its peers. Nothing passes
 * unless the interceptor calls {@link Host#transmit} or {@link Host#deliver}.
 */
public interface Interceptor {
  /** The honest node wants to send a message. A broadcast is one call for each peer. */
  void onOutgoing(Transmission outgoing);

  /** A peer's message has arrived. */
  void onIncoming(Transmission incoming);
}
