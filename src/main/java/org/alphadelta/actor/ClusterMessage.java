package org.alphadelta.actor;

/**
 * Marks messages between the machines of a clustered validator. adn's own serializer encodes them.
 */
public interface ClusterMessage {}
