/**
 * One connection to another node: its handshake, frames, memory and message routing. Other packages
 * use a connection through {@link org.alphadelta.actor.peer.PeerConnection}.
 *
 * <p>Peers fall into three classes: committee members ({@code MEMBER}), peers that the operator
 * configured ({@code PINNED}) and untrusted peers ({@code UNTRUSTED}). Each class has its own
 * limits.
 *
 * <p>This package must not depend on the other actor subpackages or interpret chain and genesis
 * messages. Start reading at {@link org.alphadelta.actor.peer.Peer}.
 */
@NullMarked
package org.alphadelta.actor.peer;

import org.jspecify.annotations.NullMarked;
