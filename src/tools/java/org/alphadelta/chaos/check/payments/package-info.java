/** Properties of transfers: each is paid once, and clients are told the truth about it. */
@NullMarked
package org.alphadelta.chaos.check.payments;

import org.jspecify.annotations.NullMarked;
