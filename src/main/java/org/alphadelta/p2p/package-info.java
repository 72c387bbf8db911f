/**
 * The peer-to-peer network. {@code socket} has TLS and the socket loop, {@code budget} the quotas,
 * {@code mesh} the choice of peers, and {@code tunnel} the relayed connections.
 *
 * <p>This package itself runs one connection to another node: its handshake, frames, memory and
 * message routing. Other packages use a connection through {@link
 * org.alphadelta.p2p.PeerConnection}.
 *
 * <p>Peers fall into three classes: committee members ({@code MEMBER}), peers that the operator
 * configured ({@code PINNED}) and untrusted peers ({@code UNTRUSTED}). Each class has its own
 * limits.
 *
 * <p>This package must not interpret chain and genesis messages. Start reading at {@link
 * org.alphadelta.p2p.Peer}.
 */
@NullMarked
package org.alphadelta.p2p;

import org.jspecify.annotations.NullMarked;
