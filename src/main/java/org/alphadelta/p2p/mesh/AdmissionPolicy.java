package org.alphadelta.p2p.mesh;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.Succession;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.wire.Admission;
import org.alphadelta.wire.HandshakeMessage;
import org.alphadelta.wire.Hello;
import org.alphadelta.wire.Scope;
import org.alphadelta.wire.Wanted;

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
  AdmissionPolicy {
    networks = Set.copyOf(networks);
    scopes = Map.copyOf(scopes);
    certificates = List.copyOf(certificates);
    activations = Map.copyOf(activations);
  }

  @Override
  public Optional<Long> activation(Wanted chain) {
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
                    wanted, current, selectCertificates(wanted.pair())))
            : new Decision.Granted(scope);
      }
    };
  }

  /**
   * A node that has stayed behind leaves out the upgrade that the dialer has followed. Every node
   * that has left dials it again and again, and each would get its own certificate back every time.
   */
  private List<UpgradeCertificate> selectCertificates(GenesisPairId wanted) {
    boolean isBehind = current.filter(wanted::isLaterThan).isPresent();
    return Succession.from(wanted, certificates).stream()
        .filter(one -> !isBehind || !UpgradeCertificates.successor(one.terms()).equals(wanted))
        .toList();
  }
}
