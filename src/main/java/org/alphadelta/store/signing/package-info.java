/**
 * The files that prevent a validator from signing twice: signing states, consensus write-ahead logs
 * and attestations. Upgrade certificates and the journal anchor (a copy of the journal's newest
 * record hashes) are stored with them.
 *
 * <p>Read first: {@link org.alphadelta.store.signing.FileSignState}.
 */
@NullMarked
package org.alphadelta.store.signing;

import org.jspecify.annotations.NullMarked;
