/**
 * Limits on the work that peers cause, by address and subnet: CPU budgets, handshake rates and
 * bans.
 */
@NullMarked
package org.alphadelta.node.p2p.budget;

import org.jspecify.annotations.NullMarked;
