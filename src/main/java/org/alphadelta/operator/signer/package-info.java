/** Creates a signer's directory, and runs a signer, whether it is remote or built in. */
@NullMarked
package org.alphadelta.operator.signer;

import org.jspecify.annotations.NullMarked;
