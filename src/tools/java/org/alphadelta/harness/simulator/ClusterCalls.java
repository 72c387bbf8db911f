package org.alphadelta.harness.simulator;

import akka.actor.setup.ActorSystemSetup;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import org.alphadelta.node.cluster.MachineSession;
import org.alphadelta.node.cluster.machine.MachineDirectory;
import org.alphadelta.node.cluster.machine.MachineLink;
import org.alphadelta.node.cluster.machine.Membership;
import org.alphadelta.node.cluster.machine.MembershipSettings;
import org.postgresql.Driver;
import org.postgresql.hostchooser.GlobalHostStatusTracker;
import org.postgresql.hostchooser.HostStatus;
import org.postgresql.util.HostSpec;
import org.postgresql.util.LazyCleaner;

/** What the machines of a cluster and their JDBC driver need. */
public final class ClusterCalls {
  private ClusterCalls() {}

  @Replaces(Membership.class)
  public static MachineLink createLink(
      MembershipSettings settings, ActorSystemSetup setup, MachineDirectory machine) {
    return new SimulatedLink(settings, machine);
  }

  /**
   * The simulated server announces the end of a holder's session, which spares a run the probes.
   */
  @Replaces(MachineSession.class)
  public static void awaitSeatChangeOrHolderDisconnect(
      MachineSession self, long epoch, Duration atMost) throws SQLException {
    self.awaitSeatChange(atMost);
  }

  /** The JDK would not find the sandbox's copy of the driver. */
  @Replaces(DriverManager.class)
  public static Connection getConnection(String url, Properties properties) throws SQLException {
    return Objects.requireNonNull(new Driver().connect(url, properties));
  }

  /** The garbage collector's thread must not close the connections of a killed process. */
  @Replaces(LazyCleaner.class)
  public static <T extends Throwable> LazyCleaner.Cleanable<T> register(
      LazyCleaner self, Object owner, LazyCleaner.CleaningAction<T> action) {
    return () -> action.onClean(false);
  }

  /** All processes and runs would share what the driver has learnt about a server. */
  @Replaces(GlobalHostStatusTracker.class)
  public static void reportHostStatus(HostSpec host, HostStatus status) {}
}
