package org.alphadelta.protocol.governance;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;

/** Creates the rejections of {@link ChangeRules}. The codes that callers test for are constants. */
public final class ChangeRejections {
  public static final String CHANGE_SCHEDULED = "change-scheduled";
  public static final String UNKNOWN_CHANGE = "unknown-change";
  public static final String NOT_OPEN = "change-not-open";
  public static final String ALREADY_OPEN = "change-already-open";
  public static final String ALREADY_VOTED = "already-voted";
  public static final String NOT_IN_SYNC = "not-in-sync";
  public static final String TOO_MANY_ROTATIONS = "too-many-rotations";
  public static final String COMMITTEE_FULL = "committee-full";

  private ChangeRejections() {}

  static Rejection changeScheduled(long effectiveHeight) {
    return Rejection.of(
        CHANGE_SCHEDULED,
        "The committee changes at Alpha height "
            + effectiveHeight
            + ". Try again then, so that the new committee decides.");
  }

  static Rejection upgradeScheduled(long activationHeight) {
    return Rejection.of(
        "upgrade-scheduled",
        "The upgrade at Alpha height "
            + activationHeight
            + " fixes this chain's committee. Change the validators on the new chains instead.");
  }

  static Rejection alreadyOpen(ChangeProposal open) {
    return Rejection.of(
        ALREADY_OPEN,
        "This validator's change "
            + open.id()
            + " is still "
            + open.status()
            + (open.change().needsNoVotes()
                ? ". Wait for it to take effect."
                : ". Wait for the result, or withdraw it by voting No."));
  }

  static Rejection notAGovernor(PublicKey key) {
    return Rejection.of(
        "not-a-governor",
        "Key "
            + key.hex()
            + " is not a governor. Only governors propose validator changes and vote on them.");
  }

  static Rejection notTheValidator(PublicKey sender) {
    return Rejection.of(
        "not-the-validator", "Key " + sender.hex() + " can rotate or leave only for itself.");
  }

  static Rejection rotatesTooOften(long nextHeight) {
    return Rejection.of(
        TOO_MANY_ROTATIONS,
        "A validator may rotate its key "
            + ChangeRules.MAX_ROTATIONS
            + " times in one voting period. Try again at Alpha height "
            + nextHeight
            + ", or ask the governors to replace the key.");
  }

  static Rejection unknownValidator(PublicKey key) {
    return Rejection.of(
        "unknown-validator",
        "Key "
            + key.hex()
            + " belongs to no current validator. Run `adn validator list` to see them.");
  }

  static Rejection nameTaken(DisplayName asked, DisplayName taken) {
    return Rejection.of(
        "name-taken",
        lenientFormat(
            "The name %s could be mistaken for the validator %s. Ask for an application with another name.",
            asked, taken));
  }

  static Rejection nameDiffers(DisplayName asked) {
    return Rejection.of(
        "name-differs",
        lenientFormat(
            "The application asks for the name %s, but a new key does not change a validator's name. Ask for an application without --name.",
            asked));
  }

  static Rejection sameRole(ValidatorChange.SetRole change) {
    return Rejection.of(
        "same-role",
        "Validator " + change.validator().hex() + " already has the role " + change.role() + ".");
  }

  static Rejection parametersOutdated() {
    return Rejection.of(
        "parameters-outdated",
        "This change starts from other parameters than those in force. Propose it again on a node that is in sync.");
  }

  static Rejection committeeFull() {
    return Rejection.of(
        COMMITTEE_FULL,
        "The committee already has the maximum of "
            + Committee.MAX_MEMBERS
            + " members. Remove one first.");
  }

  static Rejection noGovernorLeft() {
    return Rejection.of(
        "no-governor-left",
        "This change would leave no governor. Make another validator a governor first.");
  }

  static Rejection alreadyMember(PublicKey key) {
    return Rejection.of("already-a-member", "Key " + key.hex() + " is already in the committee.");
  }

  static Rejection keyRetired(PublicKey key) {
    return Rejection.of(
        "key-retired",
        "Key " + key.hex() + " has left the committee and can never return. Apply with a new key.");
  }

  static Rejection retiredKeyInNewCommittee(PublicKey key) {
    return Rejection.of(
        "key-retired",
        "The new committee names key "
            + key.hex()
            + ", which has left this chain. Create the genesis again from the current validators, with `adn genesis create --from`.");
  }

  static Rejection wrongKindOfApplication(PublicKey key) {
    return Rejection.of(
        "other-application",
        "Key "
            + key.hex()
            + " did not apply for this kind of change. Ask its operator for the output of `adn validator apply`.");
  }

  static Rejection unknownChange(Hash id) {
    return Rejection.of(
        UNKNOWN_CHANGE,
        "This chain has no validator change "
            + id
            + ". Run `adn proposal list` to see its changes.");
  }

  static Rejection notOpen(ChangeProposal proposal) {
    return Rejection.of(
        NOT_OPEN,
        "Change " + proposal.id() + " is no longer open; its status is " + proposal.status() + ".");
  }

  static Rejection needsNoVotes(Hash id) {
    return Rejection.of(
        "needs-no-votes", "Change " + id + " is a validator's own request, so nobody votes on it.");
  }

  static Rejection alreadyVoted(ChangeVote vote) {
    return Rejection.of(
        ALREADY_VOTED,
        lenientFormat(
            "This validator voted %s at height %s, and a vote on a validator change is final.",
            vote.ballot(), vote.height()));
  }

  static Rejection confirmationNotAwaited(Hash id, PublicKey sender) {
    return Rejection.of(
        "confirmation-not-awaited",
        "Change " + id + " awaits no confirmation from key " + sender.hex() + ".");
  }

  static Rejection notInSync(BlockId block) {
    return Rejection.of(
        NOT_IN_SYNC,
        "Block "
            + block.height()
            + " is not one of the recent blocks that the chain asks for. Let the node catch up.");
  }
}
