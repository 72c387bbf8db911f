/**
 * The files that prevent a validator from signing twice: signing states, consensus write-ahead logs
 * and attestations. The journal anchor (a copy of the journal's newest record hashes) is stored
 * with them.
 *
 * <p>Read first: {@link org.alphadelta.store.signing.FileSignState}.
 */
@NullMarked
package org.alphadelta.store.signing;

import org.jspecify.annotations.NullMarked;
