package org.alphadelta.actor.machine;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.alphadelta.actor.ClusterMessage;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.WithTimers;
import org.alphadelta.actor.node.ValidatorPort;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.Draft;
import org.alphadelta.log.LogCode;
import org.alphadelta.wire.ListenAddress;

/**
 * The actor that represents this machine in the Akka cluster of a validator that runs on several
 * machines. It reports this machine's status to the {@link SeatCoordinator}, and receives the
 * operator commands that the other machines forward.
 */
public final class MachineAgent extends AbstractOnMessageBehavior<MachineAgent.Command> {
  public sealed interface Command {}

  /** Messages from the other machines of the same validator. */
  public sealed interface Remote extends Command, ClusterMessage {}

  /** The coordinator's reply, with the recent reports of all machines. */
  public record Roster(List<SeatCoordinator.Report> reports, String coordinator) implements Remote {
    public Roster {
      reports = List.copyOf(reports);
    }
  }

  public record CastVote(Hash proposal, Ballot ballot, ActorRef<CommandResult> replyTo)
      implements Remote {}

  public record Submit(ChainKind kind, Draft draft, ActorRef<CommandResult> replyTo)
      implements Remote {}

  public record RetryUpgrade(ActorRef<CommandResult> replyTo) implements Remote {}

  private record ReportDue() implements Command, LocalMessage {}

  private static final Duration REPORT_EVERY = Duration.ofMillis(400);

  private final MachinePort machine;
  private final HolderRoute route;
  private final MembershipHealth health;
  private final ActorRef<SeatCoordinator.Report> coordinator;
  private String coordinating = "";

  static Behavior<Command> create(MachinePort machine, HolderRoute route, MembershipHealth health) {
    return WithTimers.setup(
        (context, timers) -> {
          timers.startTimerWithFixedDelay(new ReportDue(), REPORT_EVERY);
          return new MachineAgent(context, machine, route, health);
        });
  }

  private MachineAgent(
      ActorContext<Command> context,
      MachinePort machine,
      HolderRoute route,
      MembershipHealth health) {
    super(context);
    this.machine = machine;
    this.route = route;
    this.health = health;
    this.coordinator =
        ClusterSingleton.get(context.getSystem())
            .init(
                SingletonActor.of(
                        SeatCoordinator.create(machine, MonotonicClock.system()), "coordinator")
                    .withProps(DispatcherSelector.fromConfig("adn-serving-dispatcher")));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case ReportDue due -> report();
      case Roster roster -> heard(roster);
      case CastVote vote ->
          route.here(node -> node.castVote(vote.proposal(), vote.ballot()), vote.replyTo());
      case Submit submit ->
          route.here(node -> node.submit(submit.kind(), submit.draft()), submit.replyTo());
      case RetryUpgrade retry -> route.here(ValidatorPort::retryUpgrade, retry.replyTo());
    }
    return this;
  }

  /**
   * Sends this machine's status to the {@link SeatCoordinator}, but only once Akka marks the
   * machine as Up. The coordinator's reply makes this machine count as a working cluster member.
   * That must not happen earlier, because only a machine that is Up can run the coordinator if the
   * current one fails.
   */
  private void report() {
    if (Cluster.get(getContext().getSystem()).selfMember().status().equals(MemberStatus.up())) {
      coordinator.tell(new SeatCoordinator.Report(machine.view(), getContext().getSelf()));
    }
  }

  private void heard(Roster roster) {
    if (!coordinating.equals(roster.coordinator())) {
      coordinating = roster.coordinator();
      LogCode.CLUSTER_COORDINATOR.log("the machines are coordinated by {}", coordinating);
    }
    health.heard(roster.reports().stream().map(this::address).collect(Collectors.toSet()));
    machine.compare(roster.reports().stream().map(SeatCoordinator.Report::view).toList());
    route.leadTo(
        roster.reports().stream()
            .filter(report -> report.view().holds())
            .max(Comparator.comparingLong(report -> report.view().epoch()))
            .map(
                report ->
                    new HolderRoute.Holder(
                        report.replyTo(), getContext().getSystem().scheduler())));
  }

  private ListenAddress address(SeatCoordinator.Report report) {
    Address of = report.replyTo().path().address();
    return Membership.address(of.hasLocalScope() ? getContext().getSystem().address() : of);
  }
}
