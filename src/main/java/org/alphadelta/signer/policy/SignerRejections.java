package org.alphadelta.signer.policy;

import static com.google.common.base.Strings.lenientFormat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.governance.ChangeRejections;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.etcd.MemberStates;

/** The reasons for which the signer refuses a request, apart from those of the signing state. */
public final class SignerRejections {
  /** The code of a shared state that one signer has taken into its own files. */
  public static final String MOVED = "signer-state-moved";

  private SignerRejections() {}

  public static Rejection malformed() {
    return Rejection.of(
        "signer-malformed",
        "The signer does not understand the request, or it names another key or chain than it is signed for. Run the same version of adn on both sides.");
  }

  public static Rejection unknownKey(PublicKey key) {
    return Rejection.of(
        SignerRefused.UNKNOWN_KEY, "The signer does not hold the key " + key.hex() + ".");
  }

  public static Rejection otherNetwork(NetworkId network) {
    return Rejection.of(
        "signer-other-network",
        "The signer was not created for "
            + network
            + ", and has followed no upgrade there. If there was one, approve its certificate; see 'adn signer approvals'.");
  }

  static Rejection addressFromFuture() {
    return Rejection.of(
        "signer-address-from-future",
        "The node has dated its address record more than "
            + Endpoint.MAX_AHEAD.toMinutes()
            + " minutes ahead of the signer's clock. Synchronize both clocks. If they are right, the node may be in other hands.");
  }

  static Rejection termsNotShown(Hash proposal) {
    return Rejection.of(
        "signer-unexplained",
        "The node has not shown the signer the terms that belong to proposal "
            + proposal.hex()
            + ".");
  }

  public static Rejection attestedAnother(Attestation earlier) {
    return Rejection.of(
        "signer-attested-another",
        "This validator has made another attestation for that generation, of "
            + earlier.pair()
            + ".");
  }

  public static Rejection noState(ChainId chain) {
    return Rejection.of(
        "signer-no-state",
        "The signer has no signing state for "
            + chain
            + ". On its host, approve these chains if they are new, or run 'adn signer recover' if the state is lost.");
  }

  public static Rejection stateBehind(SignRecord record, Position seen) {
    return Rejection.of(
        "signer-state-behind",
        lenientFormat(
            "This validator has signed %s at %s, but its signer's state is at %s. The signer has suspended itself. Stop it and any other process with the key, and run 'adn signer recover' on its directory.",
            record.chain(), seen, record.watermark()));
  }

  public static Rejection needsApproval(Permission permission) {
    return Rejection.of(
        SignerMessage.Refused.NEEDS_APPROVAL,
        "The signer's operator must approve this. On the signer's host, run 'adn signer approve "
            + permission.id().hex()
            + "'. Then try again.");
  }

  public static Rejection yesRevoked() {
    return Rejection.of(SignerMessage.Refused.REVOKED, "The signer holds no Yes on this proposal.");
  }

  public static Rejection voteNotStanding() {
    return Rejection.of(
        SignerMessage.Refused.REVOKED, "The validator has not cast this vote, or has replaced it.");
  }

  public static Rejection noSigned() {
    return Rejection.of(
        ChangeRejections.ALREADY_VOTED,
        "The signer has signed a No on this change, which is final.");
  }

  public static Rejection yesSigned() {
    return Rejection.of(
        GovernanceRejections.YES_IS_FINAL,
        "The signer has signed a Yes on this proposal, which is final.");
  }

  public static Rejection yesPredatesSignerHistory() {
    return Rejection.of(
        GovernanceRejections.YES_IS_FINAL,
        "The signer was set up or recovered after this proposal was made, so it cannot rule out that a Yes was signed. To withhold your support, cast no vote.");
  }

  public static Rejection busy() {
    return Rejection.of(
        SignerMessage.Refused.BUSY, "The remote signer has too many requests. Try again later.");
  }

  public static Rejection commandTooLate() {
    return Rejection.of(
        SignerMessage.Refused.BUSY, "The signer could not begin the command in time. Try again.");
  }

  public static Rejection lacksNextKey(String signer, PublicKey key) {
    return Rejection.of(
        "signer-lacks-key",
        lenientFormat(
            "Signer %s lacks the key %s. Give it that key with 'adn signer add-key --key', and let it run. If it is gone for good, run 'adn signer leave %s'.",
            signer, key.brief(), signer));
  }

  public static Rejection movedToFiles(String signer, Bytes token) {
    return Rejection.of(
        MOVED,
        "Signer "
            + signer
            + " has taken the signing state out of etcd (move "
            + token.hex()
            + "). No other signer of this validator may sign again, so wipe them.");
  }

  public static Rejection otherSignerRuns() {
    return Rejection.of(
        SignerMessage.Refused.BUSY,
        "Another signer has changed the state in etcd meanwhile. Stop all signers of this validator.");
  }

  public static Rejection etcdAway() {
    return Rejection.of(
        ConditionCode.ETCD_AWAY.label(),
        "etcd does not answer, so the signer signs nothing. Start a majority of its members.");
  }

  public static Rejection etcdEmpty() {
    return Rejection.of(
        ConditionCode.ETCD_ROLLED_BACK.label(),
        "etcd has no signing state of this validator. If the endpoints are right, stop all signers and run 'adn signer recover' at each.");
  }

  public static Rejection etcdRolledBack() {
    return Rejection.of(
        ConditionCode.ETCD_ROLLED_BACK.label(),
        "etcd has gone back in time, so the validator is suspended. Stop all signers, and run 'adn signer recover' at each.");
  }

  public static Rejection etcdForged() {
    return Rejection.of(
        ConditionCode.ETCD_FORGED.label(),
        "etcd has a value that no signer has written, or lacks one. Secure etcd, stop all signers, and run 'adn signer recover' at each.");
  }

  public static Rejection etcdFull() {
    return Rejection.of(
        ConditionCode.ETCD_NEAR_QUOTA.label(),
        "etcd has reached its quota, so the signer signs nothing. See docs/runbooks/cluster.md#etcd-is-near-its-quota.");
  }

  public static Rejection etcdNearQuota(MemberStates members) {
    return Rejection.of(
        ConditionCode.ETCD_NEAR_QUOTA.label(),
        lenientFormat(
            "etcd uses %s of its %s MiB.", members.usedBytes() >> 20, members.quotaBytes() >> 20));
  }

  public static Rejection etcdSlow(Duration limit) {
    return Rejection.of(
        ConditionCode.ETCD_SLOW.label(),
        "etcd answers after more than " + limit.toMillis() + " ms.");
  }

  /** Returns empty if all members work, and are as many as so many signers should have. */
  public static Optional<Rejection> etcdMemberLost(MemberStates members, int signers) {
    List<String> faults =
        members.each().stream()
            .filter(one -> one.state() != MemberStates.State.WORKS)
            .map(one -> one.name() + " " + one.state().phrase())
            .toList();
    if (faults.isEmpty() && (members.total() > 2 || (members.total() == 1 && signers < 3))) {
      return Optional.empty();
    }
    return Optional.of(
        Rejection.of(
            ConditionCode.ETCD_MEMBER_LOST.label(),
            faults.isEmpty()
                ? "etcd has only "
                    + members.total()
                    + " of 3 members, and survives the loss of none."
                : lenientFormat(
                    "%s of etcd's %s members work: %s.",
                    members.total() - faults.size(), members.total(), String.join(", ", faults))));
  }

  public static Rejection etcdMembersUnknown() {
    return Rejection.of(
        ConditionCode.ETCD_MEMBER_LOST.label(), "it is unknown which members of etcd work.");
  }

  public static Rejection etcdForeign() {
    return Rejection.of(
        ConditionCode.ETCD_ROLLED_BACK.label(),
        "The etcd that answers was founded anew or forced, so the signer signs nothing. Stop it, and start a majority of the old members. If they are lost, stop all signers and run 'adn signer recover' at each.");
  }

  public static Rejection unlisted(String signer) {
    return Rejection.of(
        "signer-unlisted",
        "Signer "
            + signer
            + " was removed or replaced, so it signs nothing. Wipe it. If that was a mistake, add it again from a signer that stays.");
  }

  public static Rejection mayHaveSigned(GenesisPairId pair) {
    return Rejection.of(
        "signer-no-state",
        "This validator may have signed on "
            + pair
            + ", and the signer does not know how far. Run 'adn signer recover' on the signer's host, with a node of those chains.");
  }

  public static Rejection chainSuperseded(ChainId chain) {
    return Rejection.of(
        SignerRefused.CHAINS_LEFT,
        "The signer was recovered on later chains, and signs nothing more for " + chain + ".");
  }

  public static Rejection needsCertificate(GenesisPairId pair) {
    return Rejection.of(
        "signer-needs-certificate",
        "The signer goes on to "
            + pair
            + " only with an approved upgrade certificate. On its host, see 'adn signer approvals', or run 'adn signer approve --certificate FILE'.");
  }

  public static Rejection invalidCertificate(String why) {
    return Rejection.of(
        "signer-invalid-certificate",
        "The upgrade certificate is invalid (" + why + "). Take it from another node.");
  }

  public static Rejection unknownSource(ChainId source) {
    return Rejection.of(
        "signer-unknown-source",
        "The certificate upgrades "
            + source
            + ", which the signer does not serve. Approve the certificates of earlier upgrades first.");
  }

  public static Rejection otherHistory(ChainId source) {
    return Rejection.of(
        "signer-other-history",
        "The upgrade certificate contradicts the blocks of "
            + source
            + " that the signer has verified. Do not trust its source.");
  }

  public static Rejection needsGenesis(GenesisPairId pair) {
    return Rejection.of(
        "signer-needs-genesis",
        "The signer has not received the genesis of "
            + pair
            + " yet. The node sends it by itself.");
  }

  public static Rejection wrongGenesis(ChainId chain) {
    return Rejection.of(
        "signer-wrong-genesis",
        "The signer has not asked for the genesis of "
            + chain
            + ", or its parameters do not match its header.");
  }

  public static Rejection notRecovered() {
    return Rejection.of(
        "signer-no-state",
        "The signer does not know what this validator has signed. Stop it, and run 'adn signer recover' on its directory.");
  }
}
