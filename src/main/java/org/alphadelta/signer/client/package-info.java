/**
 * The node's side of a signer that dials it: the port, and the validator keys whose requests go
 * through that connection.
 */
@NullMarked
package org.alphadelta.signer.client;

import org.jspecify.annotations.NullMarked;
