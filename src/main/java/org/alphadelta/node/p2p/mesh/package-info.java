/**
 * All connections of a node together: addresses, dialing and connection slots. Start reading at
 * {@link org.alphadelta.node.p2p.mesh.Peers}.
 */
@NullMarked
package org.alphadelta.node.p2p.mesh;

import org.jspecify.annotations.NullMarked;
