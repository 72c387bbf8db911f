package org.alphadelta.node.p2p.mesh;

/**
 * Who has a node's connection slots.
 *
 * @param reserved the connections of validators, their sentries and configured peers
 * @param untrusted all other connections
 * @param largestSubnet the most untrusted connections from one subnet
 */
public record SlotUsage(int reserved, int untrusted, int largestSubnet) {}
