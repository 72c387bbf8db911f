package org.alphadelta.chaos;

import java.util.List;
import org.alphadelta.app.Main;
import org.alphadelta.app.NodeWiring;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * A founder's node that neither stores nor sends its own attestation of the genesis, because it
 * takes the signature for invalid. It sends no upgrade certificate either.
 */
final class WithholdingNode implements PeerInterceptor {
  private static final String ATTESTATION = "adn.test.withheld";

  private WithholdingNode() {}

  static void start(LiveNetwork network, LiveMember founder) {
    SignedAttestation own = Pairs.attestation(network.pair(), founder.validatorKeys());
    String option = "-D" + ATTESTATION + "=" + own.attestation().signingBytes().hex();
    network.start(founder, WithholdingNode.class, List.of(option));
  }

  public static void main(String[] arguments) {
    Bytes withheld = Bytes.ofHex(System.getProperty(ATTESTATION));
    NodeWiring real = NodeWiring.standard();
    SignatureVerifier verifier =
        (key, message, signature) ->
            !message.equals(withheld) && real.verifier().verify(key, message, signature);
    NodeWiring wiring =
        new NodeWiring(real.disk(), verifier, real.clock(), new WithholdingNode(), real.http());
    System.exit(Main.runStartCommand(Main.context(Shell.ofProcess()), wiring, arguments));
  }

  @Override
  public boolean interceptOutgoing(PeerConnection to, PeerMessage message, Runnable written) {
    if (message instanceof GenesisMessage.Certificates) {
      written.run();
      return true;
    }
    return false;
  }
}
