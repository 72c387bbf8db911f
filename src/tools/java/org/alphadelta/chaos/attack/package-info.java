/**
 * The behaviours that attack joining, governance, the swap, sockets and decoders. {@link
 * org.alphadelta.chaos.attack.Attacks} lists them.
 */
@NullMarked
package org.alphadelta.chaos.attack;

import org.jspecify.annotations.NullMarked;
