package org.alphadelta.harness.simulator;

import akka.actor.setup.ActorSystemSetup;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import org.alphadelta.node.cluster.MachineDirectory;
import org.alphadelta.node.cluster.MachineLink;
import org.alphadelta.node.cluster.Membership;
import org.alphadelta.node.cluster.MembershipSettings;
import org.alphadelta.signer.SignerConnection;
import org.alphadelta.signer.SignerFrame;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.etcd.EtcdRegister;
import org.alphadelta.signer.etcd.Register;

/** What the machines of a cluster need. */
public final class ClusterCalls {
  private ClusterCalls() {}

  @Replaces(Membership.class)
  public static MachineLink createLink(
      MembershipSettings settings, ActorSystemSetup setup, MachineDirectory machine) {
    return new SimulatedLink(settings, machine);
  }

  /** Lets the clients of an endpoint reach a register in place of a real etcd. */
  public static void serveEtcd(URI endpoint, Register register) {
    Simulation.current().etcds.put(endpoint, register);
  }

  @Replaces(EtcdRegister.class)
  public static Register connect(EtcdAccess access) {
    return Objects.requireNonNull(
        Simulation.current().etcds.get(access.endpoints().getFirst()), "no simulated etcd");
  }

  /** Sees the frames between all nodes and their signers, at both ends. */
  public interface SignerTap {
    void onRead(SignerConnection end, SignerFrame frame);

    void onWrite(SignerConnection end, SignerFrame frame);
  }

  public static void tapSigners(SignerTap tap) {
    Simulation.current().signerTaps.add(tap);
  }

  @Replaces(SignerConnection.class)
  public static SignerFrame read(SignerConnection self) throws IOException {
    SignerFrame frame = self.read();
    Simulation.current().signerTaps.forEach(tap -> tap.onRead(self, frame));
    return frame;
  }

  @Replaces(SignerConnection.class)
  public static void write(SignerConnection self, SignerFrame frame) throws IOException {
    Simulation.current().signerTaps.forEach(tap -> tap.onWrite(self, frame));
    self.write(frame);
  }
}
