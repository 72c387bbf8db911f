/**
 * What a signer must not forget, and the one way to change it: a {@link
 * org.alphadelta.signer.state.StateTransaction} reads, decides and commits to a {@link
 * org.alphadelta.signer.state.StateStore}.
 */
@NullMarked
package org.alphadelta.signer.state;

import org.jspecify.annotations.NullMarked;
