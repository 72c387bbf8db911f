package org.alphadelta.app;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.alphadelta.cli.Shell;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.protocol.wire.PeerMessage.MoreRequest;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;

/** A validator that drops all gossip, so it neither forwards nor proposes any transfer. */
final class SwallowingNode implements PeerInterceptor {
  private static final String RETURNS_CREDIT = "adn.test.returns-credit";
  private static final String SWALLOWED = "swallowed from a non-member: ";

  private final boolean returnsCredit = Boolean.parseBoolean(System.getProperty(RETURNS_CREDIT));

  private SwallowingNode() {}

  static void start(LiveNetwork network, LiveMember validator, boolean returnsCredit) {
    network.start(
        validator, SwallowingNode.class, List.of("-D" + RETURNS_CREDIT + "=" + returnsCredit));
  }

  /** Returns the number of transfers for which the validator was the entry. */
  static int countSwallowed(LiveNetwork network, LiveMember validator) throws IOException {
    return Files.readAllLines(network.log(validator)).stream()
        .filter(line -> line.startsWith(SWALLOWED))
        .mapToInt(line -> Integer.parseInt(line.substring(SWALLOWED.length())))
        .sum();
  }

  public static void main(String[] arguments) {
    NodeWiring real = NodeWiring.standard();
    NodeWiring wiring =
        new NodeWiring(
            real.disk(), real.verifier(), real.clock(), new SwallowingNode(), real.http());
    System.exit(Main.runStartCommand(Main.context(Shell.ofProcess()), wiring, arguments));
  }

  @Override
  public boolean interceptIncoming(PeerConnection.Received received) {
    if (received.message() instanceof TransactionGossip gossip) {
      if (received.connection().memberKeys().isEmpty()) {
        System.out.println(SWALLOWED + gossip.transactions().size());
      }
    } else if (returnsCredit || !(received.message() instanceof MoreRequest)) {
      return false;
    }
    received.acknowledge();
    return true;
  }
}
