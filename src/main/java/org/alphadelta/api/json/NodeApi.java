package org.alphadelta.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.ChainApi.KeyJson;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.Json.Numeric;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;

/**
 * A node's identity, status, peers, upgrades and health. A {@code sentence} is text for the
 * operator, and its wording may change.
 */
public interface NodeApi {
  /** The node's keys. {@code validator} is empty if the node has no validator key. */
  record IdentityJson(
      NetworkId network, int generation, PublicKey nodeKey, Optional<KeyJson> validator) {}

  /** The running software. {@code heapBytes} is the JVM's maximum heap size. */
  record VersionJson(String version, String build, String java, long heapBytes) {}

  /**
   * The node's overall status.
   *
   * @param pair the chain pair that the node runs; empty until it has accepted a genesis
   * @param stalePeers the network addresses of the peers that do not know of the scheduled upgrade
   * @param evidence the number of stored proofs of misbehaviour
   * @param seat present only on a machine of a clustered validator
   */
  record StatusJson(
      NetworkId network,
      int generation,
      String build,
      String version,
      PublicKey nodeKey,
      Optional<KeyJson> validator,
      String phase,
      Optional<PairJson> pair,
      GenesisStatusJson genesis,
      List<ChainStatusJson> chains,
      int peers,
      List<String> stalePeers,
      Optional<ScheduledJson> scheduled,
      Optional<UpgradeJson> upgrade,
      int evidence,
      List<Address> offenders,
      List<String> warnings,
      @JsonInclude(NON_ABSENT) Optional<SeatJson> seat) {
    /**
     * Returns the status of a chain of the current chain pair, or empty if that chain is not open.
     */
    public Optional<ChainStatusJson> chain(ChainKind kind) {
      Optional<Hash> hash = pair.map(p -> kind == ChainKind.ALPHA ? p.alpha() : p.delta());
      return chains.stream().filter(c -> hash.equals(Optional.of(c.genesisHash()))).findFirst();
    }
  }

  /** How many attestations the node has and needs, out of the {@code pinned} governors. */
  record GenesisStatusJson(
      boolean verified,
      @Numeric long have,
      @Numeric long needed,
      @Numeric long pinned,
      String sentence,
      String source) {}

  /**
   * The progress of one open chain.
   *
   * @param role "governor", "public" or "observer"
   * @param signedHeight the latest block whose certificate contains this node's signature
   * @param concluded whether the chain has produced its last block
   */
  record ChainStatusJson(
      NetworkId network,
      int generation,
      ChainKind chain,
      Hash genesisHash,
      long height,
      Hash headHash,
      String role,
      String activity,
      @Numeric long round,
      long signedHeight,
      int committeeSize,
      String tolerates,
      boolean concluded,
      LivenessJson liveness) {}

  /** Whether a chain makes progress. {@code inSight} counts the validators that are not missing. */
  record LivenessJson(
      boolean stalled, @Numeric long idleSeconds, int inSight, List<MissingJson> missing) {}

  /** A silent validator. {@code silentSeconds} is empty if no message ever arrived from it. */
  record MissingJson(Address validator, @Numeric Optional<Long> silentSeconds) {}

  /** An approved upgrade. It is {@code stale} if peers announce it but the local chain lacks it. */
  record ScheduledJson(long activationHeight, boolean stale) {}

  /** The seat of a clustered validator: the exclusive right of one machine to sign. */
  record SeatJson(
      String machine,
      Optional<String> holder,
      boolean held,
      long epoch,
      int machines,
      String sentence) {}

  record PeersJson(List<PeerJson> peers) {}

  /** A connected peer. {@code address} is its host and port; {@code pair} names its chain pair. */
  record PeerJson(
      PublicKey nodeKey,
      Optional<Address> validator,
      String address,
      boolean inbound,
      String scope,
      String pair,
      boolean stale) {}

  record UpgradesJson(List<UpgradeJson> upgrades) {}

  /** The progress of an upgrade on this node. {@code blocked} says why it needs the operator. */
  record UpgradeJson(
      Hash proposalId,
      String step,
      Optional<PairJson> target,
      Optional<String> blocked,
      String sentence) {}

  record LiveJson(boolean live) {}

  /** Whether the node is ready. The conditions are listed only if {@code ?verbose} is set. */
  record ReadyJson(
      boolean ready, @JsonInclude(NON_ABSENT) Optional<List<ConditionJson>> conditions) {}

  record ConditionJson(String name, boolean ok, String detail) {}

  /** All proofs of misbehaviour that the node has stored. */
  record EvidenceJson(int count, List<KeyJson> offenders, List<OffenceJson> evidence) {}

  /**
   * A proof of misbehaviour. A double attestation has no chain, height or round.
   *
   * @param second the conflicting message; empty if the offender signed after leaving the committee
   * @param lastHeight the last height at which such an offender was a member
   */
  record OffenceJson(
      Optional<ChainKind> chain,
      String kind,
      KeyJson offender,
      Optional<Long> height,
      @Numeric Optional<Long> round,
      String type,
      SignedJson first,
      Optional<SignedJson> second,
      Optional<Long> lastHeight,
      Bytes canonical) {}

  /**
   * A signed vote, proposal or attestation.
   *
   * @param value a block hash, "ALPHA_HASH/DELTA_HASH" for an attestation, or empty for a nil vote
   * @param validRound present for proposals only; -1 if the proposal has no valid round
   */
  record SignedJson(Optional<String> value, @Numeric Optional<Long> validRound, Bytes signature) {}
}
