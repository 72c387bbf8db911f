/**
 * The peer protocol: messages, codecs, frames and limits, and the handshake as a pure state
 * machine.
 *
 * <p>This package uses no sockets, actors, files, clocks or randomness. It checks the form of
 * messages, and verifies signatures only in the handshake. Read {@link
 * org.alphadelta.protocol.wire.FrameKind}, {@link org.alphadelta.protocol.wire.PeerMessage}, {@link
 * org.alphadelta.protocol.wire.Handshake} and {@link org.alphadelta.protocol.wire.FrameReader}
 * first.
 */
@NullMarked
package org.alphadelta.protocol.wire;

import org.jspecify.annotations.NullMarked;
