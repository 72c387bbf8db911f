/**
 * Tunnels between committee members that have no direct connection. A tunnel is a byte stream
 * through sentries or other members. Its two ends run TLS and the handshake over it, as over TCP,
 * so a relay can delay or cut it but can neither read nor forge a message.
 *
 * <p>{@link org.alphadelta.node.p2p.tunnel.TunnelPlan} decides which tunnels to open, {@link
 * org.alphadelta.node.p2p.tunnel.Neighbors} knows the routes, and {@link
 * org.alphadelta.node.p2p.tunnel.Tunnels} moves the bytes. See {@code docs/tasks/sentries.md}.
 */
@NullMarked
package org.alphadelta.node.p2p.tunnel;

import org.jspecify.annotations.NullMarked;
