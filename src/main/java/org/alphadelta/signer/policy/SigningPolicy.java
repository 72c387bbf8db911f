package org.alphadelta.signer.policy;

import static com.google.common.base.Strings.lenientFormat;

import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Parameter;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalRules;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Predecessor;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.Transcript;
import org.alphadelta.signer.ChainList;
import org.alphadelta.signer.SignerMessage;

/**
 * Parses a request for a signature, and says what it requires. This is a pure function of the
 * request, the approvals and the time. It assumes that the node is hostile.
 *
 * <p>A request is understood only if the parsed value encodes to exactly the requested bytes, and
 * names the requested key as its author. The switches have no default, so a new purpose or payload
 * does not compile until it has a rule here.
 *
 * @param network the network for which the signer was created
 * @param served returns the chains on which the signer signs blocks
 * @param approved returns the permission with this id, if its approval is in force
 * @param isSigned tests whether the signer may have signed the Yes with this id
 * @param clock the signer's own clock
 */
public record SigningPolicy(
    NetworkId network,
    Supplier<ChainList> served,
    Function<Hash, Optional<Permission>> approved,
    Predicate<Hash> isSigned,
    InstantSource clock) {

  private static final Ruling MALFORMED = new Ruling.Never(SignerRejections.malformed());

  public Ruling classifyRequest(SignerMessage.Sign request) {
    return SigningBytes.CODEC
        .decode(request.message())
        .toOptional()
        .flatMap(
            parts ->
                Purpose.ofTag(parts.tag())
                    .flatMap(purpose -> classifyRequest(purpose, parts, request)))
        .orElse(MALFORMED);
  }

  /** Returns whether a request claims to be a handshake or an endpoint. This needs no state. */
  public static boolean isIntroduction(SignerMessage.Sign request) {
    return SigningBytes.CODEC
        .decode(request.message())
        .toOptional()
        .flatMap(parts -> Purpose.ofTag(parts.tag()))
        .filter(purpose -> purpose == Purpose.HANDSHAKE || purpose == Purpose.ENDPOINT)
        .isPresent();
  }

  /** Returns the network that the request of a trusted node is for. */
  public static NetworkId networkOf(SignerMessage.Sign request) {
    return SigningBytes.CODEC.decode(request.message()).orThrow().chain().network();
  }

  private boolean serves(NetworkId asked) {
    return asked == network || served.get().has(asked);
  }

  private Optional<Ruling> classifyRequest(
      Purpose purpose, SigningBytes parts, SignerMessage.Sign request) {
    ChainId chain = parts.chain();
    Bytes content = parts.content();
    // A joiner's handshake names the network of its pins, which may have been upgraded since.
    boolean isJoiner = purpose == Purpose.HANDSHAKE && chain.network().number() > network.number();
    if (!isJoiner && !serves(chain.network())) {
      // A restored node passes through networks that a later recovery has made the signer forget.
      boolean isLeft =
          chain.network().number() < network.number()
              && served.get().chains().stream().anyMatch(one -> one.isLaterThan(chain));
      return Optional.of(
          new Ruling.Never(
              isLeft
                  ? SignerRejections.chainSuperseded(chain)
                  : SignerRejections.otherNetwork(chain.network())));
    }
    return switch (purpose) {
      case PROPOSAL, PREVOTE, PRECOMMIT -> Optional.empty(); // only a ChainGuard signs these
      case TRANSACTION ->
          Transaction.CODEC
              .decode(content)
              .toOptional()
              .filter(tx -> matchesRequest(request, tx.sender(), tx.signingBytes()))
              .map(tx -> classifyTransaction(tx, request.context()));
      case ATTESTATION ->
          Attestation.CODEC
              .decode(content)
              .toOptional()
              .filter(said -> matchesRequest(request, said.governor(), said.signingBytes()))
              .map(Ruling.Attest::new);
      case ENDPOINT ->
          Endpoint.CODEC
              .decode(content)
              .toOptional()
              .filter(
                  endpoint ->
                      matchesRequest(request, endpoint.validator(), endpoint.signingBytes()))
              .map(
                  endpoint ->
                      endpoint.isDatedInFuture(clock.millis())
                          ? new Ruling.Never(SignerRejections.addressFromFuture())
                          : new Ruling.Introduction());
      case HANDSHAKE ->
          Transcript.isValidatorProof(content, request.message())
              ? Optional.of(new Ruling.Introduction())
              : Optional.empty();
      case APPLICATION ->
          classifyApplication(chain, content, request)
              .map(ruling -> refuseUnlessServed(chain, ruling));
      case STOP -> Optional.empty(); // Only the signer's operator can stop it.
    };
  }

  /** A key that joined a committee without being able to sign blocks could stall the chain. */
  private Ruling refuseUnlessServed(ChainId chain, Ruling ruling) {
    return served.get().chains().contains(chain)
        ? ruling
        : new Ruling.Never(SignerRejections.noState(chain));
  }

  private static boolean matchesRequest(
      SignerMessage.Sign request, PublicKey author, Bytes message) {
    return request.key().equals(author) && request.message().equals(message);
  }

  private static Optional<Ruling> classifyApplication(
      ChainId chain, Bytes content, SignerMessage.Sign request) {
    Optional<PublicKey> rotates =
        content.length() == 2 * PublicKey.LENGTH
            ? Optional.of(new PublicKey(content.slice(PublicKey.LENGTH, content.length())))
            : Optional.empty();
    Optional<DisplayName> name =
        content.length() > PublicKey.LENGTH
            ? DisplayName.parse(content.slice(PublicKey.LENGTH, content.length()).utf8())
            : Optional.empty();
    if (!request.message().equals(Application.signingBytes(chain, request.key(), rotates, name))) {
      return Optional.empty();
    }
    if (rotates.isPresent()) {
      return Optional.of(new Ruling.Rotation(chain, rotates.get(), request.key()));
    }
    String sentence =
        lenientFormat(
            "Apply on %s with the key %s, to become a validator%s.",
            chain,
            new Address(chain.network(), request.key()),
            name.map(one -> " named " + one).orElse(""));
    return Optional.of(new Ruling.Attended(Permission.forExactBytes(request.message(), sentence)));
  }

  private Ruling classifyTransaction(Transaction tx, Optional<Bytes> context) {
    Optional<Transaction> shown =
        context.flatMap(bytes -> Transaction.CODEC.decode(bytes).toOptional());

    return switch (tx.payload()) {
      case Payload.TransferPublic transfer ->
          isSuccessor(tx, context)
              ? new Ruling.Successor()
              : approvalNeededForTransfer(tx, transfer);
      case Payload.SubmitProposal submit ->
          approvalNeededForExactBytes(tx, "Propose to " + Permission.describe(submit.terms()));
      case Payload.WithdrawProposal withdraw ->
          approvalNeededForExactBytes(tx, "Withdraw proposal " + withdraw.proposal().hex());
      case Payload.CastVote vote ->
          withVote(
              new Permission.Vote(
                  Permission.yesId(tx.chain(), vote.proposal()), vote.ballot(), false),
              vote.ballot() == Ballot.YES
                  ? classifyUpgradeYes(tx.chain(), vote.proposal(), shown)
                  : needApprovalOrRefuseAfterYes(
                      tx,
                      vote.proposal(),
                      "Vote " + vote.ballot() + " on proposal " + vote.proposal().hex()));
      case Payload.ProposeChange(ValidatorChange.Rotate rotate) ->
          rotate.validator().equals(tx.sender())
              ? new Ruling.Rotation(tx.chain(), tx.sender(), rotate.application().key())
              : MALFORMED;
      case Payload.AttestReadiness ready -> classifyReadiness(tx.chain(), ready);
      case Payload.ProposeChange propose ->
          approvalNeededForExactBytes(tx, "Propose to " + describe(tx.chain(), propose.change()));
      case Payload.VoteOnChange vote ->
          withVote(
              new Permission.Vote(Permission.yesId(tx.chain(), vote.change()), vote.ballot(), true),
              classifyVoteOnChange(tx, vote, shown));
      case Payload.ConfirmSync confirm -> refuseUnlessServed(tx.chain(), new Ruling.Unattended());
    };
  }

  private static boolean isSuccessor(Transaction tx, Optional<Bytes> context) {
    return context
        .flatMap(bytes -> Predecessor.CODEC.decode(bytes).toOptional())
        .filter(earlier -> earlier.isSucceededBy(tx, Ed25519.verifier()))
        .isPresent();
  }

  /**
   * An approval pays at most once, although the operator repeats the command. That of an idempotent
   * transfer fixes the nonce, and holds for any sequence number. That of another transfer fixes the
   * number, and holds for any random nonce.
   */
  private static Ruling approvalNeededForTransfer(Transaction tx, Payload.TransferPublic transfer) {
    String action =
        lenientFormat(
            "Transfer %s credits to %s%s%s, for a fee of at most %s credits, %s",
            transfer.amount(),
            new Address(tx.chain().network(), transfer.recipient()),
            transfer.memo().isEmpty() ? "" : " with " + describeMemo(transfer.memo()),
            transfer.idempotent() ? ", with a receipt for the nonce " + transfer.nonce().hex() : "",
            transfer.maxFee(),
            transfer.lastValidHeight() == 0
                ? "valid at any height"
                : "valid up to height " + transfer.lastValidHeight());
    if (!transfer.idempotent()) {
      return approvalNeededForExactBytes(
          new Transaction(tx.chain(), tx.sender(), tx.sequence(), transfer.withNonce(Bytes.EMPTY)),
          action);
    }
    return new Ruling.Attended(
        Permission.forExactBytes(
            new Transaction(tx.chain(), tx.sender(), 0, transfer).signingBytes(),
            lenientFormat(
                "%s, on %s%s, from %s with any sequence number. It pays at most once.",
                action,
                tx.chain(),
                transfer.lastValidHeight() == 0
                    ? " or a later chain of that network that inherits its accounts"
                    : "",
                new Address(tx.chain().network(), tx.sender()))));
  }

  /**
   * A memo may decide whom an exchange credits. Only short ASCII without quotes is safe to show.
   */
  private static String describeMemo(Bytes memo) {
    return memo.utf8().matches("[ -~&&[^\"']]{1,100}")
        ? "the memo \"" + memo.utf8() + "\""
        : "a memo of " + memo.length() + " bytes whose SHA-256 is " + Sha256.plain(memo).hex();
  }

  private static Ruling approvalNeededForExactBytes(Transaction tx, String action) {
    String sentence =
        lenientFormat(
            "%s, on %s, as transaction %s of %s.",
            action, tx.chain(), tx.sequence(), new Address(tx.chain().network(), tx.sender()));
    return new Ruling.Attended(Permission.forExactBytes(tx.signingBytes(), sentence));
  }

  private static Ruling withVote(Permission.Vote vote, Ruling ruling) {
    return ruling instanceof Ruling.Attended(Permission permission)
        ? new Ruling.Attended(permission.with(vote))
        : ruling;
  }

  private Ruling needApprovalOrRefuseAfterYes(Transaction tx, Hash proposal, String action) {
    return isSigned.test(Permission.yesId(tx.chain(), proposal))
        ? new Ruling.Never(SignerRejections.yesSigned())
        : approvalNeededForExactBytes(tx, action);
  }

  /** The proposer's No withdraws a change, and may follow its Yes. */
  private Ruling classifyVoteOnChange(
      Transaction tx, Payload.VoteOnChange vote, Optional<Transaction> shown) {
    Optional<ValidatorChange> change =
        shown.flatMap(submitted -> findMatchingChange(tx.chain(), vote.change(), submitted));
    String action =
        lenientFormat(
            "Vote %s on validator change %s (%s)",
            vote.ballot(),
            vote.change().hex(),
            change
                .map(one -> describe(tx.chain(), one))
                .orElse("the node has not shown it; look it up on another node"));
    if (vote.ballot() == Ballot.YES) {
      return new Ruling.Attended(
          Permission.forChangeYes(tx.chain(), vote.change(), action + ", on " + tx.chain() + "."));
    }
    boolean withdraws = change.isPresent() && shown.orElseThrow().sender().equals(tx.sender());
    return withdraws
        ? approvalNeededForExactBytes(tx, action)
        : needApprovalOrRefuseAfterYes(tx, vote.change(), action);
  }

  /** The proposal's id is a hash of its terms, so the node cannot show others than it votes for. */
  private Ruling classifyUpgradeYes(ChainId chain, Hash proposal, Optional<Transaction> shown) {
    Optional<Permission> known = approved.apply(Permission.yesId(chain, proposal));
    if (known.isPresent()) {
      return new Ruling.Attended(known.get());
    }
    if (shown.isPresent()
        && shown.get().payload() instanceof Payload.SubmitProposal(ProposalTerms terms)
        && ProposalRules.checkTargetAndGenesisHeaders(terms, chain).isEmpty()
        && terms.id(chain, shown.get().sender(), shown.get().sequence()).equals(proposal)) {
      return new Ruling.Attended(
          Permission.forUpgradeYes(new ShownUpgrade(chain, proposal, terms, Optional.empty())));
    }
    return new Ruling.Never(SignerRejections.termsNotShown(proposal));
  }

  /** A readiness commits to nothing without the Yes, so it leaves that approval unused. */
  private Ruling classifyReadiness(ChainId chain, Payload.AttestReadiness ready) {
    return approved
            .apply(Permission.yesId(chain, ready.proposal()))
            .flatMap(Permission::upgrade)
            .filter(upgrade -> upgrade.readiness().equals(ready))
            .isPresent()
        ? new Ruling.Unattended()
        : new Ruling.Attended(Permission.forReadiness(chain, ready));
  }

  private static Optional<ValidatorChange> findMatchingChange(
      ChainId chain, Hash id, Transaction shown) {
    return shown.payload() instanceof Payload.ProposeChange(ValidatorChange change)
            && change.id(chain, shown.sender(), shown.sequence()).equals(id)
        ? Optional.of(change)
        : Optional.empty();
  }

  private static String describe(ChainId chain, ValidatorChange change) {
    return change.summary(key -> new Address(chain.network(), key).toString())
        + (change instanceof ValidatorChange.SetParameters set
            ? ", for Alpha and Delta, after a notice of " + Parameter.NOTICE.format(set.before())
            : "")
        + Permission.describe(change.rationale());
  }
}
