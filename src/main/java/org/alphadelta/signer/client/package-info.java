/**
 * The node's side of a remote signer: the port that the signer dials, and the validator keys whose
 * requests go through that connection.
 */
@NullMarked
package org.alphadelta.signer.client;

import org.jspecify.annotations.NullMarked;
