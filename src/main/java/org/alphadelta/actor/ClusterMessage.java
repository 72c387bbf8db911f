package org.alphadelta.actor;

/**
 * Marks messages that are sent between the machines of a clustered validator (one validator that
 * runs on several machines). Akka encodes these messages with adn's own serializer.
 */
public interface ClusterMessage {}
