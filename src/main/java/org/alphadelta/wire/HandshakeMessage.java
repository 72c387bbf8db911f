package org.alphadelta.wire;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.genesis.UpgradeCertificate;

/**
 * The messages of the handshake: a hello and a proof from each side, then a welcome. Either side
 * may send a refusal at any time.
 */
public sealed interface HandshakeMessage extends WireMessage
    permits Hello, HandshakeMessage.Proof, HandshakeMessage.Welcome, HandshakeMessage.Refusal {

  /**
   * Proves the sender's keys. The node key signs the transcript, and so does the validator key if
   * the hello names one.
   */
  record Proof(Signature node, Optional<Signature> validator) implements HandshakeMessage {
    public static final Codec<Proof> CODEC =
        Codec.of(
            "proof",
            Codec.SMALL_BYTES,
            Field.of(1, "node", FieldType.SIGNATURE, Proof::node),
            Field.optional(2, "validator", FieldType.SIGNATURE, Proof::validator),
            Proof::new);
  }

  /** The listener has verified the dialer and grants this scope. */
  record Welcome(Scope scope) implements HandshakeMessage {
    public static final Codec<Welcome> CODEC =
        Codec.of(
            "welcome",
            Codec.SMALL_BYTES,
            Field.of(1, "scope", Scope.TYPE, Welcome::scope),
            Welcome::new);
  }

  /**
   * Refuses the connection. {@code held} is the genesis pair that the sender has instead of the
   * requested pair, and the upgrade certificates may explain the difference. The refusal is not
   * signed, but the certificates can be verified on their own.
   */
  record Refusal(
      RefusalCode code,
      String found,
      String expected,
      Optional<GenesisPairId> held,
      List<UpgradeCertificate> certificates)
      implements HandshakeMessage {
    public static final Codec<Refusal> CODEC =
        Codec.of(
            "refusal",
            Limits.REFUSAL_BYTES,
            Field.of(1, "code", RefusalCode.TYPE, Refusal::code),
            Field.of(2, "found", FieldType.TEXT, Refusal::found),
            Field.of(3, "expected", FieldType.TEXT, Refusal::expected),
            Field.optional(4, "held", GenesisPairId.CODEC, Refusal::held),
            Field.list(
                5,
                "certificates",
                Limits.MAX_CERTIFICATES,
                UpgradeCertificate.CODEC,
                Refusal::certificates),
            Refusal::new);

    public Refusal {
      Text.require("refusal", found, Text.MAX_SENTENCE);
      Text.require("refusal", expected, Text.MAX_SENTENCE);
      checkArgument(
          certificates.size() <= Limits.MAX_CERTIFICATES,
          "a refusal may have at most %s certificates, found %s",
          Limits.MAX_CERTIFICATES,
          certificates.size());
      certificates = List.copyOf(certificates);
    }

    /** Creates a refusal without a genesis pair or certificates. */
    public static Refusal of(RefusalCode code, String found, String expected) {
      return new Refusal(
          code, Text.sentence(found), Text.sentence(expected), Optional.empty(), List.of());
    }

    /** Creates the refusal for a network on which this node has no chain. */
    public static Refusal wrongNetwork(Wanted wanted, Collection<NetworkId> served) {
      return of(
          RefusalCode.WRONG_NETWORK,
          wanted.network().label(),
          served.stream().sorted().map(NetworkId::label).collect(Collectors.joining(" or ")));
    }

    /**
     * Creates the refusal for a genesis pair that this node does not have. It names both pairs and
     * includes as many of the certificates as fit.
     */
    public static Refusal wrongGenesis(
        Wanted wanted, Optional<GenesisPairId> held, List<UpgradeCertificate> certificates) {
      return new Refusal(
          RefusalCode.WRONG_GENESIS,
          Text.sentence(wanted.pairId().map(Refusal::hashes).orElse(wanted.toString())),
          Text.sentence(held.map(Refusal::hashes).orElse("no genesis, as this node has none")),
          held,
          Batches.first(certificates, Limits.MAX_CERTIFICATES, Limits.REFUSED_CERTIFICATES_BYTES));
    }

    private static String hashes(GenesisPairId pair) {
      return pair.network() + " g" + pair.generation() + " " + pair.alpha() + " " + pair.delta();
    }
  }
}
