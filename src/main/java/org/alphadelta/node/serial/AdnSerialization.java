package org.alphadelta.node.serial;

import akka.serialization.SerializationSetup;
import akka.serialization.SerializerDetails;
import java.util.List;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.node.cluster.MachineMessage;

/**
 * Registers adn's serializers with an actor system. {@code adn-serialization.conf} turns Java
 * serialization off.
 */
public final class AdnSerialization {
  private AdnSerialization() {}

  /**
   * Returns the setup for a node's actor system, which journals events but sends no remote
   * messages.
   */
  public static SerializationSetup ofEvents(EventCodecs events) {
    return SerializationSetup.create(
        system ->
            List.of(
                SerializerDetails.create(
                    "adn-journal", new JournalSerializer(events), List.of(HashLinked.class))));
  }

  /**
   * Returns the setup for the actor system that connects a validator's machines, which stores
   * nothing.
   */
  public static SerializationSetup ofMessages() {
    return SerializationSetup.create(
        system ->
            List.of(
                SerializerDetails.create(
                    "adn-message", new MessageSerializer(), List.of(MachineMessage.class))));
  }
}
