/**
 * The client of etcd, in which several signers share their state (docs/design.md#shared-state). A
 * signer sees etcd only as a {@link org.alphadelta.signer.etcd.Register}: it reads, and it compares
 * and writes. It uses no lease, lock or watch.
 */
@NullMarked
package org.alphadelta.signer.etcd;

import org.jspecify.annotations.NullMarked;
