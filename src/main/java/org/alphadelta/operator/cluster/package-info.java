/** Forms, grows and shrinks a cluster of machines that share a remote signer. */
@NullMarked
package org.alphadelta.operator.cluster;

import org.jspecify.annotations.NullMarked;
