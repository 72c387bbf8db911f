package org.alphadelta.signer.serve;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.ledger.Payload;

/**
 * Something that the signer's operator can approve. Its text comes from the bytes to be signed,
 * never from the node, and names keys and hashes in full.
 *
 * @param id a hash of everything that the approval allows
 * @param sentence says what is allowed
 * @param implied the ids of further permissions that the approval includes
 * @param chains the chains on which the approval allows consensus messages
 * @param areFuture whether those chains begin only after this approval, so that no key can have
 *     signed on them
 */
public record Permission(
    Hash id, String sentence, List<Hash> implied, List<ChainId> chains, boolean areFuture) {
  public Permission {
    implied = List.copyOf(implied);
    chains = List.copyOf(chains);
  }

  /** Allows votes and block proposals on a chain. */
  public static Permission chain(ChainId chain) {
    return new Permission(
        Sha256.tagged("adn/permission/chain", chain.canonical()),
        "Sign blocks on " + chain + ", whose genesis hash is " + chain.genesis().hex() + ".",
        List.of(),
        List.of(chain),
        false);
  }

  /** Allows the attestation of a genesis, and votes and block proposals on its two chains. */
  public static Permission genesis(GenesisPairId pair) {
    return new Permission(
        Sha256.tagged("adn/permission/genesis", pair.canonical()),
        "Attest the genesis of " + describe(pair) + ", and sign blocks on its chains.",
        List.of(),
        chainsOf(pair),
        false);
  }

  /** Allows exactly these signing bytes. A chain executes a transaction's bytes at most once. */
  static Permission exactly(Bytes message, String sentence) {
    return new Permission(
        Sha256.tagged("adn/permission/exactly", message), sentence, List.of(), List.of(), false);
  }

  /** Allows a Yes on an upgrade with any sequence number, and all that follows from that Yes. */
  static Permission upgrade(ChainId source, Hash proposal, ProposalTerms terms) {
    GenesisPairId target = target(terms);
    return new Permission(
        upgradeId(source, proposal),
        lenientFormat(
            "Vote YES on %s on proposal %s: %s. This includes the readiness, the genesis attestation and signing on the new chains.",
            source, proposal.hex(), describe(terms)),
        List.of(
            readiness(source, new Payload.AttestReadiness(proposal, target.alpha(), target.delta()))
                .id(),
            genesis(target).id(),
            networkId(target.network())),
        chainsOf(target),
        true);
  }

  static Permission readiness(ChainId source, Payload.AttestReadiness ready) {
    return new Permission(
        Sha256.tagged("adn/permission/readiness", source.canonical(), ready.canonical()),
        lenientFormat(
            "Report readiness on %s for proposal %s, with Alpha %s and Delta %s.",
            source, ready.proposal().hex(), ready.alpha().hex(), ready.delta().hex()),
        List.of(),
        List.of(),
        false);
  }

  static Hash upgradeId(ChainId source, Hash proposal) {
    return Sha256.tagged("adn/permission/upgrade", source.canonical(), proposal.bytes());
  }

  /** Returns the id that binds the signer to a further network. Only an upgrade implies it. */
  static Hash networkId(NetworkId network) {
    return Sha256.tagged("adn/permission/network", Bytes.utf8(network.label()));
  }

  static String describe(ProposalTerms terms) {
    return lenientFormat(
        "upgrade at height %s to %s, with %s validators",
        terms.activationHeight(), describe(target(terms)), terms.successor().size());
  }

  private static String describe(GenesisPairId pair) {
    return lenientFormat(
        "%s generation %s (Alpha %s, Delta %s)",
        pair.network(), pair.generation(), pair.alpha().hex(), pair.delta().hex());
  }

  private static GenesisPairId target(ProposalTerms terms) {
    return new GenesisPairId(
        terms.targetNetwork(),
        terms.targetGeneration(),
        terms.alphaExpectedHash(),
        terms.deltaExpectedHash());
  }

  private static List<ChainId> chainsOf(GenesisPairId pair) {
    return Stream.of(ChainKind.values()).map(pair::chain).toList();
  }
}
