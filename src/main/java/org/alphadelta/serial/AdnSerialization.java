package org.alphadelta.serial;

import akka.serialization.SerializationSetup;
import akka.serialization.SerializerDetails;
import java.util.List;
import org.alphadelta.actor.ClusterMessage;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.Linked;

/**
 * Registers the serializers of an actor system, with the codecs of the build; used with {@code adn-
 * serialization.conf}, which turns Java serialization off.
 */
public final class AdnSerialization {
  private AdnSerialization() {}

  /** For a node, whose actors say nothing to another machine. */
  public static SerializationSetup ofEvents(EventCodecs events) {
    return SerializationSetup.create(
        system ->
            List.of(
                SerializerDetails.create(
                    "adn-journal", new JournalSerializer(events), List.of(Linked.class))));
  }

  /** For the cluster of a validator's machines, which stores nothing. */
  public static SerializationSetup ofMessages() {
    return SerializationSetup.create(
        system ->
            List.of(
                SerializerDetails.create(
                    "adn-message", new MessageSerializer(system), List.of(ClusterMessage.class))));
  }
}
