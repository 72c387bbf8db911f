/** Transactions, their payloads and their size limits. */
@NullMarked
package org.alphadelta.protocol.ledger.transaction;

import org.jspecify.annotations.NullMarked;
