/**
 * Fetches parameter files from IPFS gateways, and publishes them on an IPFS node. Every call
 * blocks, for a limited time. No server is trusted.
 */
@NullMarked
package org.alphadelta.node.ipfs;

import org.jspecify.annotations.NullMarked;
