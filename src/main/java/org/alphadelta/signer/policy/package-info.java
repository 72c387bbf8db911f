/**
 * What a request outside consensus needs before it is signed. Start with {@link
 * org.alphadelta.signer.policy.SigningPolicy}, which is a pure function.
 */
@NullMarked
package org.alphadelta.signer.policy;

import org.jspecify.annotations.NullMarked;
