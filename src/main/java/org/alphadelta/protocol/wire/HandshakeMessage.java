package org.alphadelta.protocol.wire;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * The messages of the handshake: a hello and a proof from each side, then a welcome. Either side
 * may send a refusal at any time.
 */
public sealed interface HandshakeMessage extends WireMessage
    permits Hello, HandshakeMessage.Proof, HandshakeMessage.Welcome, HandshakeMessage.Refusal {

  /**
   * Proves the sender's keys, with their signatures over both sides' hello messages.
   *
   * @param node the signature of the node key that the sender's hello names
   * @param validators at most {@link Limits#MAX_PROVEN_KEYS} validator keys. More may follow after
   *     the handshake.
   * @param replaces whether the dialer gives up its older connection for the same chains
   */
  record Proof(
      @Field(1) Signature node,
      @Field(value = 2, max = Limits.MAX_PROVEN_KEYS) List<PeerMessage.KeyProof> validators,
      @Field(3) boolean replaces)
      implements HandshakeMessage {

    public Proof {
      validators = Bounds.requireAtMost(validators, Limits.MAX_PROVEN_KEYS);
    }
  }

  /**
   * The last message of a successful handshake. The listener has verified the dialer's keys, and
   * {@code scope} says which messages the connection may carry.
   */
  record Welcome(@Field(1) Scope scope) implements HandshakeMessage {}

  /**
   * Refuses a connection during the handshake. The refusal is not signed, but its certificates can
   * be verified on their own.
   *
   * @param held the chains that the sender runs, if it does not have the requested chains
   * @param certificates upgrade certificates that may show how the requested chains were replaced
   */
  @Encoded(maxBytes = Limits.REFUSED_CERTIFICATES_BYTES + 4 * Codec.SMALL_BYTES)
  record Refusal(
      @Field(1) RefusalCode code,
      @Field(2) String found,
      @Field(3) String expected,
      @Field(4) Optional<GenesisPairId> held,
      @Field(value = 5, max = Limits.MAX_CERTIFICATES) List<UpgradeCertificate> certificates)
      implements HandshakeMessage {

    public Refusal {
      Text.requirePrintable("refusal", found, Text.MAX_SENTENCE);
      Text.requirePrintable("refusal", expected, Text.MAX_SENTENCE);
      checkArgument(
          certificates.size() <= Limits.MAX_CERTIFICATES,
          "a refusal may have at most %s certificates, found %s",
          Limits.MAX_CERTIFICATES,
          certificates.size());
      certificates = List.copyOf(certificates);
    }

    /**
     * Creates a handshake refusal that has only a code and an explanation, with no chain ids or
     * upgrade certificates.
     */
    public static Refusal of(RefusalCode code, String found, String expected) {
      return new Refusal(
          code, Text.sanitize(found), Text.sanitize(expected), Optional.empty(), List.of());
    }

    /** Creates the refusal for a network on which this node has no chain. */
    public static Refusal wrongNetwork(Wanted wanted, Collection<NetworkId> served) {
      return of(
          RefusalCode.WRONG_NETWORK,
          wanted.network().label(),
          served.stream().sorted().map(NetworkId::label).collect(Collectors.joining(" or ")));
    }

    /**
     * Creates the refusal for a dialer that asked for chains that this node does not have. The
     * refusal names the requested chains and this node's own chains ({@code held}). It includes as
     * many of the upgrade certificates as fit.
     */
    public static Refusal wrongGenesis(
        Wanted wanted, Optional<GenesisPairId> held, List<UpgradeCertificate> certificates) {
      return new Refusal(
          RefusalCode.WRONG_GENESIS,
          Text.sanitize(wanted.pairId().map(Refusal::describePair).orElse(wanted.toString())),
          Text.sanitize(
              held.map(Refusal::describePair)
                  .orElse("no genesis yet, as this node is still starting or joining")),
          held,
          Batches.fittingPrefix(
              certificates, Limits.MAX_CERTIFICATES, Limits.REFUSED_CERTIFICATES_BYTES));
    }

    private static String describePair(GenesisPairId pair) {
      return pair.network() + " g" + pair.generation() + " " + pair.alpha() + " " + pair.delta();
    }
  }
}
