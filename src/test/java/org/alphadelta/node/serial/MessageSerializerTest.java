package org.alphadelta.node.serial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorSystem;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializers;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.ConfigFactory;
import java.io.NotSerializableException;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.cluster.MachineMessage;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.Samples;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class MessageSerializerTest {
  record Unmarked() implements java.io.Serializable {}

  private static ActorSystem system;
  private static Serialization serialization;

  @BeforeAll
  static void start() {
    system =
        ActorSystem.create(
            "serial",
            ActorSystemSetup.create(
                BootstrapSetup.create(
                    ConfigFactory.parseResources("adn-serialization.conf")
                        .withFallback(ConfigFactory.load())),
                AdnSerialization.ofMessages()));
    serialization = SerializationExtension.get(system);
  }

  @AfterAll
  static void stop() {
    TestKit.shutdownActorSystem(system);
  }

  @Test
  void everyMessageComesBack() {
    for (Class<?> type : Samples.leaves(MachineMessage.Content.class)) {
      var message =
          new MachineMessage(
              new ListenAddress("m1", 1), (MachineMessage.Content) new Samples(1).of(type));
      assertThat(serialization.serialize(message).get()).isEqualTo(message.canonical().toArray());
      assertThat(there(message)).isEqualTo(message);
    }
  }

  @Test
  void aLinkedEventComesBackWithItsRecord() throws NotSerializableException {
    HashLinked<?> linked =
        HashChain.start("governor")
            .buildNextRecord(
                new GovernorEvent.VoteCast(
                    Sha256.plain(Bytes.utf8("c")),
                    Sha256.plain(Bytes.utf8("p")),
                    Ballot.YES,
                    Optional.empty()),
                NodeEvents.codecs(),
                77);
    JournalSerializer serializer = new JournalSerializer(NodeEvents.codecs());
    assertThat(serializer.fromBinary(serializer.toBinary(linked), "r1")).isEqualTo(linked);
    assertThat(serializer.identifier()).isEqualTo(7301);
    assertThat(serializer.manifest(linked)).isEqualTo("r1");
  }

  @Test
  void javaSerializationIsOff() {
    assertThatThrownBy(() -> serialization.serialize(new Unmarked()).get())
        .hasMessageContaining("Java serialization")
        .hasMessageContaining("disabled");
  }

  @Test
  void bytesOfAnotherMessageAreRefused() {
    MessageSerializer serializer = new MessageSerializer();
    MachineMessage message = new Samples(1).of(MachineMessage.class);
    assertThatThrownBy(() -> serializer.fromBinary(serializer.toBinary(message), "machine.vote.2"))
        .isInstanceOf(NotSerializableException.class);
    assertThatThrownBy(
            () -> serializer.fromBinary(new byte[] {1, 2, 3}, serializer.manifest(message)))
        .isInstanceOf(NotSerializableException.class);
  }

  private static Object there(Object message) {
    byte[] bytes = serialization.serialize(message).get();
    var serializer = serialization.findSerializerFor(message);
    return serialization
        .deserialize(bytes, serializer.identifier(), Serializers.manifestFor(serializer, message))
        .get();
  }
}
