package org.alphadelta.protocol.consensus.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.consensus.signing.SignState;
import org.alphadelta.protocol.consensus.signing.SignerChannel;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.guard.ChainGuard;
import org.alphadelta.signer.guard.GuardState;

/**
 * A lone validator's signer for tests without a ledger: the real {@link ChainGuard}, which answers
 * at once. It takes the test's word for heights, committees and proposers. A refusal fails the
 * test, so that the guard hides no fault of the engine.
 */
public final class StageSigner implements SignerChannel, SignState {
  private final GenesisHeader genesis;
  private final Committee founders;
  private final ValidatorKeys keys;
  private final Consumer<GuardState> disk;
  private Committee committee;
  private GuardState state;

  /** {@code disk} receives each new state, and may fail. */
  public StageSigner(
      GenesisHeader genesis, Committee founders, ValidatorKeys keys, Consumer<GuardState> disk) {
    this.genesis = genesis;
    this.founders = founders;
    this.committee = founders;
    this.keys = keys;
    this.disk = disk;
    this.state =
        new GuardState(SignRecord.initial(genesis.chain(), keys.identity()), Optional.empty());
  }

  public Engine.Storage storageWith(ConsensusLog log) {
    return new Engine.Storage(log, this, Optional.of(this));
  }

  public void follow(Committee next) {
    committee = next;
  }

  void follow(CommitteeChange change) {
    state = new GuardState(record(), Optional.of(change));
  }

  SignRecord record() {
    return state.record();
  }

  public void setRecord(SignRecord record) {
    state = new GuardState(record, state.lastChange());
  }

  private void write(GuardState next) {
    disk.accept(next);
    state = next;
  }

  private ChainGuard guard() {
    Map<ChainId, Committee> followed =
        new HashMap<>() {
          @Override
          public Committee getOrDefault(Object chain, Committee absent) {
            return committee;
          }
        };
    return ChainGuard.forOwnNode(
        state,
        this::write,
        new ChainGuard.Keys(keys::holds, key -> false, followed),
        proof -> {
          throw new UnsafeState(proof.code());
        });
  }

  @Override
  public Reply<SignRecord> requestSigningState(Optional<OwnMessage> seen) {
    var recall = new SignerMessage.Recall(genesis, founders, List.of(), seen);
    var answer = (SignerMessage.State) guard().syncCommitteeAndReturnState(recall);
    return () -> Optional.of(answer.record());
  }

  @Override
  public Reply<Position> requestWatermark() {
    Position watermark = record().watermark();
    return () -> Optional.of(watermark);
  }

  @Override
  public Reply<Signature> requestSignature(SignRequest request) {
    assumeFinal(request.position().height() - 1);
    Signer key = keys.get(request.message().author()).orElseThrow();
    var asked = new SignerMessage.SignConsensus(genesis.chain(), request, Optional.empty());
    SignerMessage answer = guard().sign(asked, key);
    if (answer instanceof SignerMessage.Refused no && !no.code().equals("signer-out-of-turn")) {
      throw new IllegalStateException("the engine has asked for what the guard refuses: " + no);
    }
    Signature signature =
        answer instanceof SignerMessage.Signed signed
            ? signed.signature()
            : proposeOutOfTurn(request, key);
    return () -> Optional.of(signature);
  }

  private void assumeFinal(long height) {
    HeightMemory memory = guard().signingState().memory();
    if (height > memory.finalHeight()) {
      var any =
          new VoteSignature(committee.keys().getFirst(), Signature.of(new byte[Signature.LENGTH]));
      setRecord(
          record()
              .with(
                  memory.forHeightAfter(
                      CommitCertificate.of(height, 0, genesis.hash(), List.of(any)))));
    }
  }

  private Signature proposeOutOfTurn(SignRequest request, Signer key) {
    OwnMessage signed =
        request.toSignedMessage(key.sign(request.message().signingBytes(genesis.chain())));
    HeightMemory memory = guard().signingState().memory().withRoundVotes(request.roundVotes());
    write(
        new GuardState(record().withSigned(signed).with(memory.with(signed)), state.lastChange()));
    return signed.signature();
  }

  @Override
  public void reportChainLeft() {}

  @Override
  public long nowMillis() {
    return 0;
  }

  @Override
  public Optional<SignRecord> load() {
    return Optional.of(record().toRemoteSignerStub());
  }

  @Override
  public void store(SignRecord stub) {
    stub.lastHeight().map(record()::withLastSignableHeight).ifPresent(this::setRecord);
  }
}
