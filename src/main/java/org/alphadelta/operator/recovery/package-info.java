/**
 * Lets a validator sign again after its signing state was lost or restored, at heights where it
 * cannot have signed before (docs/design.md#recovery). Read {@code SignerRecovery} first.
 */
@NullMarked
package org.alphadelta.operator.recovery;

import org.jspecify.annotations.NullMarked;
