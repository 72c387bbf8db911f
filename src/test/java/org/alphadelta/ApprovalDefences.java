package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of a remote signer's approvals, upgrades and record. See {@link RemovedDefence}. */
final class ApprovalDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "ROTATION_APPROVAL_NAMES_THE_KEY",
              "signer.serve.SigningServiceTest#oneApprovalCoversOneRotationToAKeyOfTheSigner",
              edit("signer.serve.Permission", ", to.bytes()", "")),
          row(
              "ROTATION_ONLY_TO_A_HELD_KEY",
              "signer.serve.SigningServiceTest#oneApprovalCoversOneRotationToAKeyOfTheSigner",
              edit("signer.serve.SigningService", "!signers.containsKey(rotation.to())", "false")),
          row(
              "APPROVAL_LATER_CHAINS_NEED_CERTIFICATE",
              "signer.serve.ChainAdmissionTest#aYesOnAWithdrawnProposalGetsNothingAttestedAndTheRealUpgradeCompletes",
              edit("signer.serve.ChainAdmission", "served.beginsBefore(pair)", "false")),
          row(
              "APPROVAL_CERTIFICATE_VERIFIED",
              "signer.serve.ChainAdmissionTest#aGenuineActivationBlockDoesNotCarryOtherTerms",
              edit("signer.serve.ChainAdmission", "hash.equals(verified)", "true")),
          row(
              "APPROVAL_CERTIFICATE_FOLLOWED",
              "signer.serve.ChainAdmissionTest#keysThatHaveLeftCannotCertifyTheApprovedUpgrade",
              edit(
                  "signer.serve.ChainAdmission",
                  "guard.split().equals(Optional.of(certificate.activation()))",
                  "true")),
          row(
              "APPROVAL_CERTIFICATE_SOURCE",
              "signer.serve.ChainAdmissionTest#aCertificateFromAnotherSourceIsNotEvenARequest",
              edit("signer.serve.ChainAdmission", "served.beginsBefore(target)", "false")),
          row(
              "APPROVAL_CERTIFICATE_APPROVED",
              "signer.serve.ChainAdmissionTest#aCertificateOfAnotherProposalNeedsTheOperator",
              edit("signer.serve.ChainAdmission", "!approvals.use(permission.id())", "false")),
          row(
              "APPROVAL_YES_IN_CERTIFICATE",
              "signer.serve.ChainAdmissionTest#aWithheldYesLeavesAStayerWithoutMarkOrNewChains",
              edit("signer.serve.ChainAdmission", "yes -> hasVoted", "yes -> true")),
          row(
              "APPROVAL_SIGNED_YES_LASTS",
              "signer.serve.ChainAdmissionTest#aSignedYesOutlastsTimeAWithdrawalAndItsOwnSplit",
              edit("signer.serve.Approvals", "isUsed && file.permission().isYes()", "false")),
          row(
              "DISMISSAL_DURABLE",
              "signer.serve.DismissalsTest#aDismissedYesStaysRefusedUntilItIsApproved",
              edit("signer.serve.Approvals", "dismissed.write(id, request);", "")),
          row(
              "DISMISSAL_LOSES_TO_APPROVAL",
              "signer.serve.DismissalsTest#anApprovalThatRacesTheDismissalWins",
              edit("signer.serve.Approvals", "&& !isApprovedOrSigned(id)", "")),
          row(
              "DISMISSAL_NOT_AFTER_SIGNATURE",
              "signer.serve.DismissalsTest#aSignedYesStaysFinalAfterItsApprovalHasExpired",
              edit("signer.serve.Approvals", "|| signed.has(id)", "")),
          row(
              "DISMISSAL_NOT_AFTER_RECOVERY",
              "signer.serve.DismissalsTest#aRecoveredSignerVouchesOnlyForLaterProposals",
              edit("signer.serve.Dismissals", "!state.isRaised()", "true")),
          row(
              "DISMISSAL_NEEDED_FOR_UPGRADE",
              "actor.governance.GovernorTest#aYesBarsANoUntilTheSignerHasDismissedIt",
              edit("actor.governance.Governor", "answered.whyYesStands().isPresent()", "false")),
          row(
              "DISMISSAL_NEEDED_FOR_CHANGE",
              "actor.governance.ChangeVoterTest#aYesBarsANoUntilTheSignerHasDismissedIt",
              edit("actor.governance.ChangeVoter", "answered.whyYesStands().isPresent()", "false")),
          row(
              "APPROVAL_EXPIRY",
              "signer.serve.SigningServiceTest#anApprovalExpiresAndCanBeWithdrawn",
              edit("signer.serve.Approvals", "clock.instant()::isBefore", "time -> true")),
          row(
              "APPROVAL_WITHDRAWAL_RACE",
              "signer.serve.SigningServiceTest#aWithdrawalDuringTheSignatureKeepsItFromTheNode",
              edit("signer.serve.SigningService", "approvals.use(permission.id())", "true")),
          row(
              "APPROVAL_ATTESTATION_COMPUTED",
              "signer.serve.SigningServiceTest#attestsOnlyTheChunkHashesOfTheGenuineBytes",
              edit(
                  "signer.serve.Attester",
                  "Attestation.of(genesis.get(), wanted.governor()).equals(wanted)",
                  "true")),
          row(
              "APPROVAL_GENESIS_BYTES",
              "signer.serve.SigningServiceTest#attestsOnlyTheChunkHashesOfTheGenuineBytes",
              edit(
                  "signer.serve.GenesisCopies",
                  "genesis.parameters().cid().digest()",
                  "genesis.header().parameters()")),
          row(
              "APPROVAL_FILE_LIMIT",
              "signer.serve.SigningServiceTest#aNodeCannotFillTheMemoryOrTheDisk",
              edit("signer.serve.FileReceiver", "> FileMessage.MAX_FILE_BYTES", "< 0")),
          row(
              "APPROVAL_RECORD_LIMIT",
              "signer.serve.SignerLogTest#aFloodIsCountedAndHidesNoOtherRefusal",
              edit("signer.serve.RefusalLog", "texts.size() < MAX_TEXTS", "true")),
          row(
              "APPROVAL_RECORD_ESCAPES",
              "signer.serve.SignerLogTest#aQuotedTextCannotForgeALine",
              edit("signer.serve.SignerLog", "printable(text)", "text")));

  private ApprovalDefences() {}
}
