package org.alphadelta.serial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorSystem;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializers;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.ConfigFactory;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.List;
import org.alphadelta.actor.ClusterMessage;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.machine.MachineAgent;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.journal.Linked;
import org.alphadelta.journal.NodeEvents;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class MessageSerializerTest {
  private static final CommandResult REFUSED = new CommandResult.Refused("", "", "");

  record Unregistered() implements ClusterMessage {}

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
  void aMessageComesBackWithItsActorReference() {
    TestProbe<CommandResult> probe = TestProbe.create(Adapter.toTyped(system));
    var ask = new MachineAgent.RetryUpgrade(probe.getRef());
    var back = (MachineAgent.RetryUpgrade) there(ask);
    assertThat(back).isEqualTo(ask);
    back.replyTo().tell(REFUSED);
    probe.expectMessage(Duration.ofSeconds(3), REFUSED);
    assertThat(there(REFUSED)).isEqualTo(REFUSED);
  }

  @Test
  void aLinkedEventComesBackWithItsRecord() throws NotSerializableException {
    Linked<?> linked =
        LinkChain.start("governor")
            .next(
                new GovernorEvent.VoteCast(
                    Sha256.plain(Bytes.utf8("c")), Sha256.plain(Bytes.utf8("p")), Ballot.YES),
                NodeEvents.codecs(),
                77);
    JournalSerializer serializer = new JournalSerializer(NodeEvents.codecs());
    assertThat(serializer.fromBinary(serializer.toBinary(linked), "r1")).isEqualTo(linked);
    assertThat(serializer.identifier()).isEqualTo(7301);
    assertThat(serializer.manifest(linked)).isEqualTo("r1");
  }

  @Test
  void aMarkedMessageWithoutACodecIsRefused() {
    assertThatThrownBy(() -> serialization.serialize(new Unregistered()).get())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("Unregistered");
  }

  @Test
  void javaSerializationIsOff() {
    assertThatThrownBy(() -> serialization.serialize(new Unmarked()).get())
        .hasMessageContaining("Java serialization")
        .hasMessageContaining("disabled");
  }

  @Test
  void bytesOfAnotherMessageAreRefused() {
    MessageSerializer serializer = (MessageSerializer) serialization.findSerializerFor(REFUSED);
    byte[] refused = serializer.toBinary(REFUSED);
    for (String manifest : List.of("machine.vote.1", "test.unknown.1")) {
      assertThatThrownBy(() -> serializer.fromBinary(refused, manifest))
          .isInstanceOf(NotSerializableException.class)
          .hasMessageContaining(manifest);
    }
    assertThatThrownBy(() -> serializer.fromBinary(new byte[] {1, 2, 3}, "verdict.refused.1"))
        .isInstanceOf(NotSerializableException.class)
        .hasMessageContaining("verdict.refused.1");
  }

  private static Object there(Object message) {
    byte[] bytes = serialization.serialize(message).get();
    var serializer = serialization.findSerializerFor(message);
    return serialization
        .deserialize(bytes, serializer.identifier(), Serializers.manifestFor(serializer, message))
        .get();
  }
}
