/** Forms, grows and shrinks a cluster, and the etcd of its signers. */
@NullMarked
package org.alphadelta.operator.cluster;

import org.jspecify.annotations.NullMarked;
