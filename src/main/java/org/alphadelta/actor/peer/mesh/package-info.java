/**
 * All connections of a node together: addresses, dialing and connection slots. Start reading at
 * {@link org.alphadelta.actor.peer.mesh.Peers}.
 */
@NullMarked
package org.alphadelta.actor.peer.mesh;

import org.jspecify.annotations.NullMarked;
