package org.alphadelta.serial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorSystem;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializers;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.ConfigFactory;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.actor.ClusterMessage;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.machine.MachineAgent;
import org.alphadelta.actor.machine.MachineView;
import org.alphadelta.actor.machine.SeatCoordinator;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.journal.Linked;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.ledger.Draft;
import org.alphadelta.ledger.Payload;
import org.alphadelta.wire.Samples;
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
  void everyMessageComesBack() {
    ActorRef<CommandResult> operator =
        TestProbe.<CommandResult>create(Adapter.toTyped(system)).getRef();
    for (long seed = 0; seed < 20; seed++) {
      Samples samples = new Samples(seed, Map.of(ActorRef.class, sampler -> operator));
      for (Class<?> family :
          List.of(MachineAgent.Remote.class, SeatCoordinator.Report.class, CommandResult.class)) {
        for (Class<?> type : Samples.leaves(family)) {
          Object message = samples.of(type);
          assertThat(there(message)).as("seed %d", seed).isEqualTo(message);
        }
      }
    }
  }

  @Test
  void aSequenceNumberOfZeroDiffersFromNone() {
    ActorRef<CommandResult> operator =
        TestProbe.<CommandResult>create(Adapter.toTyped(system)).getRef();
    Payload transfer = new Samples(3).of(Payload.TransferPublic.class);
    Draft first = new Draft(Optional.empty(), Optional.empty(), Optional.of(0L), transfer);
    for (Draft draft : List.of(first, Draft.of(transfer))) {
      var submit = new MachineAgent.Submit(ChainKind.DELTA, draft, operator);
      assertThat(there(submit)).isEqualTo(submit);
    }
  }

  @Test
  void anotherVersionMayAddFieldsOrLackOptionalOnes() throws NotSerializableException {
    MessageSerializer serializer = (MessageSerializer) serialization.findSerializerFor(REFUSED);
    String report =
        """
        {"view": {"name": "m1", "epoch": 7, "holds": true, "newer": 1}, "replyTo": "akka://serial/user/agent"}
        """;

    var read =
        (SeatCoordinator.Report)
            serializer.fromBinary(Bytes.utf8(report).toArray(), "machine.report.2");

    assertThat(read.view())
        .isEqualTo(new MachineView("m1", Optional.empty(), 7, true, Optional.empty()));
    for (String needed : List.of("name", "epoch", "replyTo", "akka://")) {
      byte[] lacking = Bytes.utf8(report.replace(needed, "other")).toArray();
      assertThatThrownBy(() -> serializer.fromBinary(lacking, "machine.report.2"))
          .as(needed)
          .isInstanceOf(NotSerializableException.class);
    }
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
    assertThatThrownBy(() -> there(new Unregistered()))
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
    for (String manifest : List.of("machine.vote.2", "test.unknown.1")) {
      assertThatThrownBy(() -> serializer.fromBinary(refused, manifest))
          .isInstanceOf(NotSerializableException.class)
          .hasMessageContaining(manifest);
    }
    assertThatThrownBy(() -> serializer.fromBinary(new byte[] {1, 2, 3}, "verdict.refused.2"))
        .isInstanceOf(NotSerializableException.class)
        .hasMessageContaining("verdict.refused.2");
  }

  private static Object there(Object message) {
    byte[] bytes = serialization.serialize(message).get();
    var serializer = serialization.findSerializerFor(message);
    return serialization
        .deserialize(bytes, serializer.identifier(), Serializers.manifestFor(serializer, message))
        .get();
  }
}
