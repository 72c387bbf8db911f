/**
 * The canonical binary encoding of everything that is hashed, signed, stored or sent to peers. It
 * is a strict subset of the protobuf wire format in which every value has exactly one encoding.
 *
 * <p>Read {@link org.alphadelta.core.codec.Codec} first, then {@link
 * org.alphadelta.core.codec.CanonicalWriter}.
 */
@NullMarked
package org.alphadelta.core.codec;

import org.jspecify.annotations.NullMarked;
