package org.alphadelta.node.p2p.mesh;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.wire.Admission;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.Wanted;

/**
 * Decides whether to accept an inbound handshake, and explains a refusal to the dialer.
 *
 * @param networks the networks whose genesis a peer may request from this node
 * @param scopes the set of messages that is allowed for each chain pair (Alpha and Delta) that this
 *     node serves
 * @param activations for each chain pair with a scheduled upgrade, the height at which the upgrade
 *     takes effect
 */
record AdmissionPolicy(
    Set<NetworkId> networks,
    Map<GenesisPairId, Scope> scopes,
    Optional<GenesisPairId> current,
    List<UpgradeCertificate> certificates,
    Map<GenesisPairId, Long> activations)
    implements Admission {
  /**
   * See {@link #selectCertificatesForRefusal}. With a dial every 5 s, that is once in 80 s on
   * average.
   */
  private static final int DIALS_PER_FULL_REFUSAL = 16;

  AdmissionPolicy {
    networks = Set.copyOf(networks);
    scopes = Map.copyOf(scopes);
    certificates = List.copyOf(certificates);
    activations = Map.copyOf(activations);
  }

  @Override
  public Optional<Long> activationHeight(Wanted chain) {
    return chain.pairId().map(activations::get);
  }

  @Override
  public Decision admit(Hello dialer) {
    return switch (dialer.wanted()) {
      case Wanted.Unknown unknown ->
          networks.contains(unknown.network())
              ? new Decision.Granted(Scope.BOOTSTRAP)
              : new Decision.Refused(HandshakeMessage.Refusal.wrongNetwork(unknown, networks));
      case Wanted.Pair wanted -> {
        Scope scope = scopes.get(wanted.pair());
        yield scope == null
            ? new Decision.Refused(
                HandshakeMessage.Refusal.wrongGenesis(
                    wanted, current, selectCertificatesForRefusal(wanted.pair(), dialer.nonce())))
            : new Decision.Granted(scope);
      }
    };
  }

  /**
   * A node that has stayed behind usually leaves out the upgrade that the dialer has followed.
   * Every node that has left dials it again and again, and each would get its own certificate back
   * every time.
   *
   * <p>But two contradicting certificates can name the same genesis, and a hello does not say which
   * the dialer has. Some refusals therefore leave nothing out. The dialer's random nonce selects
   * them, so this node need not remember its dialers.
   */
  private List<UpgradeCertificate> selectCertificatesForRefusal(GenesisPairId wanted, Bytes nonce) {
    boolean isBrief =
        current.filter(wanted::isLaterThan).isPresent()
            && nonce.at(0) % DIALS_PER_FULL_REFUSAL != 0;
    return Succession.orderForPeer(wanted, certificates).stream()
        .filter(one -> !isBrief || !UpgradeCertificates.successor(one.terms()).equals(wanted))
        .toList();
  }
}
