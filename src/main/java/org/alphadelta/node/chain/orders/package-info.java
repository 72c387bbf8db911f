/**
 * The idempotent orders that a validator's node keeps until they are paid. {@code OrderKeeper}
 * takes them and signs them again, {@code KeptOrder} has the rules, and {@code OrderBook} the file.
 */
@NullMarked
package org.alphadelta.node.chain.orders;

import org.jspecify.annotations.NullMarked;
