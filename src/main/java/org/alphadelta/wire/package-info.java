/**
 * The peer protocol: messages, codecs, frames and limits, and the handshake as a pure state
 * machine.
 *
 * <p>This package uses no sockets, actors, files, clocks or randomness. It checks the form of
 * messages, and verifies signatures only in the handshake. Read {@link
 * org.alphadelta.wire.FrameKind}, {@link org.alphadelta.wire.PeerMessage}, {@link
 * org.alphadelta.wire.Handshake} and {@link org.alphadelta.wire.FrameReader} first.
 */
@NullMarked
package org.alphadelta.wire;

import org.jspecify.annotations.NullMarked;
