package org.alphadelta.node.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.api.json.ChainApi.KeyJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.node.health.Assessment;
import org.alphadelta.node.health.Judgement;
import org.alphadelta.node.health.Verdict;
import org.alphadelta.protocol.consensus.signing.DisabledReason;

/**
 * The JSON records for a node's identity, status, peers, upgrades and health. A field named {@code
 * sentence} holds text for the operator, and its wording may change.
 */
public interface NodeApi {
  /** The node's keys. {@code validator} is empty if the node has no validator key. */
  record IdentityJson(
      NetworkId network, int generation, PublicKey nodeKey, Optional<KeyJson> validator) {}

  /** The running software. {@code heapBytes} is the JVM's maximum heap size. */
  record VersionJson(String version, String build, String javaVersion, long heapBytes) {}

  /**
   * The node's overall status.
   *
   * @param newestRulesVersion the newest version of the rules that the node's build has
   * @param pair the Alpha and Delta chains that the node runs; empty until it has accepted a
   *     genesis
   * @param stalePeers the peers that do not know of the scheduled upgrade, each named by its
   *     validator's address or else by its node key; on the admin port, by its host and port
   * @param evidence the number of stored proofs of misbehaviour
   * @param conditions what the operator should know or do, the most urgent first
   * @param health the node's verdict on itself; empty only from a node of 0.5.0 or earlier
   * @param cluster present only on a machine of a cluster
   */
  record StatusJson(
      NetworkId network,
      int generation,
      String build,
      String version,
      int newestRulesVersion,
      PublicKey nodeKey,
      Optional<KeyJson> validator,
      Optional<PublicKey> firstKey,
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
      List<ConditionJson> conditions,
      Optional<HealthJson> health,
      @JsonInclude(NON_ABSENT) Optional<ClusterHealthJson> cluster) {
    /**
     * Returns the status of the node's current Alpha or Delta chain, or empty if the node has not
     * started that chain.
     */
    public Optional<ChainStatusJson> chain(ChainKind kind) {
      Optional<Hash> hash = pair.map(p -> kind == ChainKind.ALPHA ? p.alpha() : p.delta());
      return chains.stream().filter(c -> hash.equals(Optional.of(c.genesisHash()))).findFirst();
    }
  }

  /**
   * A node's verdict on itself.
   *
   * @param level "critical", "warning", "unknown" or "ok"
   * @param sentence what matters most now
   * @param proposalId the proposal that the sentence is about
   * @param signs whether the node has seen recent votes of its validator; empty if that has no duty
   * @param canSign whether this machine could sign a vote now
   */
  record HealthJson(
      Assessment.HealthLevel level,
      String sentence,
      Optional<Hash> proposalId,
      Optional<Judgement> signs,
      Optional<Judgement> canSign) {
    public static HealthJson of(Assessment of) {
      return new HealthJson(of.health(), of.headline(), of.proposal(), of.signs(), of.canSign());
    }
  }

  /**
   * The node's progress in verifying its genesis. A node accepts a genesis once enough governors
   * have signed its hashes.
   *
   * @param have the number of trusted governors whose signatures the node has
   * @param needed the number of signatures that is required
   * @param pinned the number of governors that the operator has configured as trusted
   */
  record GenesisStatusJson(
      boolean verified,
      @Numeric long have,
      @Numeric long needed,
      @Numeric long pinned,
      String sentence,
      String source) {}

  /**
   * The progress of one chain that the node runs.
   *
   * @param role "governor" for a validator whose votes decide on upgrades, "public" for any other
   *     validator, or "observer" for a node that only follows the chain
   * @param barred why this node's validator never signs on the chain again, if so
   * @param signedHeight the height of the latest block whose commit certificate contains this
   *     node's signature
   * @param tolerates how many more validators may fail, counting only those that sign, or "none"
   * @param concluded whether the chain has produced its last block
   * @param signs whether this validator signs; empty if it has no duty on the chain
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
      Optional<DisabledReason> barred,
      @Numeric long round,
      long signedHeight,
      int committeeSize,
      String tolerates,
      GovernorBound governorBound,
      boolean concluded,
      LivenessJson liveness,
      Optional<Verdict> signs) {}

  /**
   * Whether a chain is making progress. {@code missing} lists the validators from which this node
   * has received nothing recently, and {@code online} counts the other validators. {@code
   * notSigning} lists those that have neither voted for nor proposed a recent block, or on a
   * stalled chain those whose votes this node lacks.
   */
  record LivenessJson(
      boolean stalled,
      @Numeric long idleSeconds,
      int online,
      List<MissingJson> missing,
      List<Address> notSigning) {}

  /**
   * A validator from which this node has received nothing recently. {@code silentSeconds} is the
   * time since its last message, or empty if no message ever arrived.
   */
  record MissingJson(Address validator, @Numeric Optional<Long> silentSeconds) {}

  /**
   * An approved upgrade and its activation height. {@code stale} is true if peers announce the
   * upgrade but this node's own copy of the chain does not contain it yet. {@code activated} is
   * true if that height has passed, and the node is still on the source chains.
   */
  record ScheduledJson(long activationHeight, boolean stale, boolean activated) {}

  /** A clustered validator as one machine sees it. {@code health} is absent on any other node. */
  record ClusterJson(@JsonInclude(NON_ABSENT) Optional<ClusterHealthJson> health) {}

  /**
   * A cluster, as one of its machines sees it.
   *
   * @param machine the machine that answers
   * @param signs {@code yes}, {@code no} or {@code unknown}, like the other verdicts
   * @param redundant whether the validator survives the loss of any one machine
   * @param singlePointsOfFailure the parts other than machines whose loss stops the signing
   */
  record ClusterHealthJson(
      String machine,
      Verdict signs,
      Verdict redundant,
      String sentence,
      List<MachineHealthJson> machines,
      List<String> singlePointsOfFailure) {}

  /**
   * One active machine.
   *
   * @param state {@code ready} if it could run the validator alone, {@code unknown}, or the reason
   *     why it could not
   * @param survivesLoss whether the validator goes on signing without this machine
   */
  record MachineHealthJson(
      String name,
      String state,
      String sentence,
      Optional<PairJson> pair,
      Optional<Long> alphaHeight,
      Verdict survivesLoss) {}

  record PeersJson(List<PeerJson> peers) {}

  /**
   * A connected node, however many connections it has.
   *
   * @param address its host and port; present only on the admin port, because it tells an attacker
   *     where to find a validator
   * @param pairs what each of its connections is for: a chain pair, or the search for a genesis
   * @param sinceMillis when it came, in milliseconds since 1970
   */
  record PeerJson(
      PublicKey nodeKey,
      Optional<Address> validator,
      @JsonInclude(NON_ABSENT) Optional<String> address,
      boolean inbound,
      String scope,
      List<String> pairs,
      @Numeric long sinceMillis,
      boolean stale) {}

  record UpgradesJson(List<UpgradeJson> upgrades) {}

  /**
   * The progress of an upgrade on this node. If the upgrade cannot continue without the operator,
   * {@code blocked} gives the reason, and {@code blockedCode} its stable code.
   */
  record UpgradeJson(
      Hash proposalId,
      String step,
      Optional<PairJson> target,
      Optional<String> blocked,
      @JsonInclude(NON_ABSENT) Optional<String> blockedCode,
      String sentence) {}

  record LiveJson(boolean live, Optional<String> reason) {}

  /**
   * The response of the health check {@code /readyz}. The lists are present only if the request has
   * {@code ?verbose}. The node is ready if all {@code checks} pass. Not every condition fails one.
   */
  record ReadyJson(
      boolean ready,
      @JsonInclude(NON_ABSENT) Optional<List<CheckJson>> checks,
      @JsonInclude(NON_ABSENT) Optional<List<ConditionJson>> conditions) {}

  record CheckJson(String name, boolean ok, String detail) {}

  record ConditionsJson(List<ConditionJson> conditions) {}

  /**
   * A state of the node that its operator should know about. The code and the subject identify it.
   *
   * @param code a stable name from docs/reference/conditions.md
   * @param subject a chain ("alpha g0"), a folder on a volume, a proposal id, or "node"
   * @param severity "critical", "warning" or "info"
   * @param since when the cause began, in RFC 3339 and UTC
   * @param page the path of the runbook, perhaps with an anchor. The console serves it under
   *     /console/.
   * @param validators all validators that the condition is about, such as the missing ones
   * @param cause the code of another active condition, if this one is its effect
   */
  record ConditionJson(
      String code,
      String subject,
      String severity,
      String since,
      String sentence,
      String nextStep,
      String page,
      List<NumberJson> numbers,
      List<Address> validators,
      Optional<String> cause) {
    public static ConditionJson of(NetworkId network, Condition condition) {
      return new ConditionJson(
          condition.code().label(),
          condition.subject(),
          condition.severity().label(),
          Instant.ofEpochSecond(condition.sinceMillis() / 1000).toString(),
          condition.sentence(),
          condition.nextStep(),
          condition.code().runbookPath(),
          Json.mapList(condition.numbers(), one -> new NumberJson(one.name(), one.value())),
          Json.mapList(condition.validators(), key -> new Address(network, key)),
          condition.cause().map(ConditionCode::label));
    }
  }

  /** A measurement behind a condition. The name ends with the unit, if there is one. */
  record NumberJson(String name, long value) {}

  /** All proofs of misbehaviour that the node has stored. */
  record EvidenceJson(int count, List<KeyJson> offenders, List<OffenceJson> evidence) {}

  /**
   * A proof that a validator misbehaved. The fields {@code chain}, {@code height} and {@code round}
   * are empty if the offence is signing two conflicting genesis attestations.
   *
   * @param second the message that conflicts with {@code first}; empty if the offence is signing
   *     after leaving the committee
   * @param lastHeight for signing after leaving, the last height at which the offender was in the
   *     committee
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
   * One signed message in a proof of misbehaviour: a consensus vote, a block proposal or a genesis
   * attestation.
   *
   * @param value a block hash, "ALPHA_HASH/DELTA_HASH" for an attestation, or empty for a nil vote
   * @param validRound present for proposals only; -1 if the proposal has no valid round
   */
  record SignedJson(Optional<String> value, @Numeric Optional<Long> validRound, Bytes signature) {}
}
