/**
 * Ed25519 signing and verification, key files, and TLS between nodes. This is the only package that
 * uses BouncyCastle and the Amazon Corretto Crypto Provider, and it registers no security provider.
 * It does not know what the signed bytes mean.
 *
 * <p>Start with {@link org.alphadelta.core.crypto.Ed25519}, which verifies every signature outside
 * TLS. Then read {@link org.alphadelta.core.crypto.KeyFile} and {@link
 * org.alphadelta.core.crypto.NodeTls}.
 */
@NullMarked
package org.alphadelta.core.crypto;

import org.jspecify.annotations.NullMarked;
