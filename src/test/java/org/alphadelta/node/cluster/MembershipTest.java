package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ExtendedActorSystem;
import akka.actor.SystemGuardian;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class MembershipTest {
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  @Test
  void aSystemWhoseTransportNeverEndsIsEndedByForce() throws Exception {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "stuck");
    ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
    // Register a termination hook like Akka remoting does, but never complete it.
    classic
        .systemGuardian()
        .tell(
            SystemGuardian.RegisterTerminationHook$.MODULE$,
            Adapter.toClassic(
                system.systemActorOf(Behaviors.ignore(), "transport", Props.empty())));

    Membership.terminate(system, Duration.ofMillis(500));

    assertThat(system.getWhenTerminated()).succeedsWithin(PATIENCE);
  }
}
