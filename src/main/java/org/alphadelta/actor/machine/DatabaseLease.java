package org.alphadelta.actor.machine;

import akka.actor.ExtendedActorSystem;
import akka.actor.setup.Setup;
import akka.coordination.lease.LeaseSettings;
import akka.coordination.lease.javadsl.Lease;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.alphadelta.core.MonotonicClock;

/**
 * A lease (a lock that expires) in the validator's database, for Akka's split-brain resolver. When
 * two machines lose contact, the machine that gets the lease stays in the cluster. The lease is
 * unrelated to the seat (the right to sign).
 */
public final class DatabaseLease extends Lease {
  /**
   * Gives a {@link DatabaseLease} access to the database. This goes through the actor system's
   * setup, because Akka creates the lease by reflection.
   */
  static final class Access extends Setup {
    private final MachinePort machine;

    Access(MachinePort machine) {
      this.machine = machine;
    }
  }

  private final MachinePort machine;
  private final LeaseSettings settings;
  private final MonotonicClock clock = MonotonicClock.system();
  private volatile long untilMillis = Long.MIN_VALUE;

  /** Called by Akka through reflection. {@code adn-cluster.conf} names this class. */
  public DatabaseLease(LeaseSettings settings, ExtendedActorSystem system) {
    this.settings = settings;
    this.machine = system.settings().setup().get(Access.class).orElseThrow().machine;
  }

  @Override
  public LeaseSettings getSettings() {
    return settings;
  }

  @Override
  public CompletionStage<Boolean> acquire() {
    return holdFor(getSettings().timeoutSettings().getHeartbeatTimeout());
  }

  /**
   * Acquires the database lock for Akka's split-brain resolver. {@code lost} is never called,
   * because the resolver releases the lock long before it expires.
   */
  @Override
  public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> lost) {
    return acquire();
  }

  @Override
  public CompletionStage<Boolean> release() {
    return holdFor(Duration.ZERO);
  }

  @Override
  public boolean checkLease() {
    return clock.millis() < untilMillis;
  }

  private CompletionStage<Boolean> holdFor(Duration time) {
    long asked = clock.millis();
    return CompletableFuture.supplyAsync(
        () -> {
          boolean granted =
              machine.lease(getSettings().leaseName(), getSettings().ownerName(), time);
          untilMillis = granted ? asked + time.toMillis() : Long.MIN_VALUE;
          return granted;
        },
        Thread::startVirtualThread);
  }
}
