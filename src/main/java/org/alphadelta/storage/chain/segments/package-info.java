/** The append-only files that hold a chain's blocks. */
@NullMarked
package org.alphadelta.storage.chain.segments;

import org.jspecify.annotations.NullMarked;
