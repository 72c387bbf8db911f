/**
 * The rules that keep a validator from signing twice on one chain. They do no I/O. Start with
 * {@link org.alphadelta.signer.guard.ChainGuard}.
 */
@NullMarked
package org.alphadelta.signer.guard;

import org.jspecify.annotations.NullMarked;
