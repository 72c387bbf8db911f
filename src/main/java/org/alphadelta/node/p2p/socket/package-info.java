/**
 * The parts below a connection: the selector loop, TLS records, the send queue and timers. They
 * know no actor.
 */
@NullMarked
package org.alphadelta.node.p2p.socket;

import org.jspecify.annotations.NullMarked;
