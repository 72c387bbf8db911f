package org.alphadelta.signer.serve;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignState;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.SigningPolicy;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.HomeStates;

/**
 * The signer of a validator on one machine, which is the default. It is a {@link SigningService} on
 * the {@link HomeSigning}, and each request runs on the thread that makes it.
 *
 * <p>Whoever controls its node also has its keys, so it asks for no approvals, and follows the node
 * to any chains on which it knows how far the validator has signed. A failed disk, or the proof
 * that the state is old, is thrown at the caller, and stops the node.
 */
public final class HomeSigner implements SignerChannels.Session, HomeStates, AutoCloseable {
  private final HomeSigning state;
  private final StateStore store;
  private final SigningService service;
  private final long recoveredMillis;
  private final SignerChannels channels =
      new SignerChannels(() -> Optional.of(this), MonotonicClock.system());

  /** Opens the state of a home that the caller has locked. */
  public HomeSigner(HomeSigning state) {
    this.state = state;
    this.store = state.open();
    this.recoveredMillis = store.readValidator().history().recoveredMillis();
    this.service = SigningService.inNodeHome(state.directory(), store, state.keys());
  }

  /** Takes a private key, and returns a key that signs only what this signer allows. */
  public Signer guard(Signer key) {
    if (key instanceof MissingKey) {
      return key;
    }
    service.addKey(key);
    return new Key(key, false);
  }

  @Override
  public CompletableFuture<SignerMessage> ask(SignerMessage request) {
    SignerMessage answer =
        switch (request) {
          case SignerMessage.SignConsensus sign -> service.sign(sign);
          case SignerMessage.Recall recall -> service.syncCommitteeAndReturnState(recall);
          case SignerMessage.AskDecisions ask -> service.reportDecisions(ask);
          case SignerMessage.RevokeYes revoke -> service.revokeYes(revoke);
          default -> throw new IllegalArgumentException("not a request of a chain: " + request);
        };
    if (answer instanceof SignerMessage.Refused
        && store.readValidator().rollback().orElse(null) instanceof SignerMessage.Refused proof) {
      throw new UnsafeState(HomeSigning.describeOldState(proof));
    }
    return CompletableFuture.completedFuture(answer);
  }

  @Override
  public boolean vouchesForSignatures() {
    return true;
  }

  @Override
  public boolean tryCreate(GenesisPairId pair, boolean hasRun) {
    List<UpgradeCertificate> verified = new CertificateStore(state.disk(), state.home()).readAll();
    return StateTransaction.run(
        store,
        transaction -> {
          var chains = new ServedChains(transaction, state.keys(), Map.of(), () -> {}, true);
          List<ChainId> both = Stream.of(ChainKind.values()).map(pair::chain).toList();
          both.forEach(chains::disableIfRecoveredLater);
          // An old copy of signing/ would take chains that it has never seen for new ones.
          boolean isLost =
              hasRun && both.stream().anyMatch(chain -> transaction.chain(chain).isEmpty());
          if (isLost || !chains.isSigningHistoryKnown(pair, verified)) {
            return false;
          }
          chains.startServing(pair, verified);
          return true;
        });
  }

  @Override
  public SignState open(ChainId chain) {
    return new SignState() {
      @Override
      public Optional<SignRecord> load() {
        return StateTransaction.run(store, transaction -> transaction.chain(chain))
            .map(found -> found.record().toRemoteSignerStub());
      }

      @Override
      public void store(SignRecord stub) {
        stub.lastHeight()
            .ifPresent(last -> StateMaintenance.forbidSigningAbove(store, chain, last));
      }
    };
  }

  @Override
  public void close() {
    service.close();
  }

  private final class Key implements RemoteSigner, SignerChannels.Key {
    private final Signer own;
    private final boolean isCommand;

    Key(Signer own, boolean isCommand) {
      this.own = own;
      this.isCommand = isCommand;
    }

    @Override
    public PublicKey publicKey() {
      return own.publicKey();
    }

    @Override
    public Signer forCommand(Duration timeLeft) {
      return new Key(own, true);
    }

    @Override
    public Signature sign(Bytes message) {
      return request(message, Optional.empty()).poll().orElseThrow();
    }

    /** The caller has just checked its command's deadline, and waits for the answer. */
    @Override
    public Request request(Bytes message, Optional<Bytes> context) {
      var request =
          new SignerMessage.Sign(
              publicKey(), message, context, isCommand ? Long.MAX_VALUE : 0, !isCommand);
      SignerMessage answer =
          SigningPolicy.isIntroduction(request)
              ? new SignerMessage.Signed(own.sign(message))
              : service.sign(request);
      if (answer instanceof SignerMessage.Refused refused) {
        throw new SignerRefused(refused.rejection());
      }
      return () -> Optional.of(((SignerMessage.Signed) answer).signature());
    }

    @Override
    public Status status() {
      return new Status(true, recoveredMillis, List.of(), List.of(), List.of());
    }

    @Override
    public boolean isExclusive() {
      return true;
    }

    @Override
    public SignerChannels channels() {
      return channels;
    }

    @Override
    public Optional<HomeStates> homeStates() {
      return Optional.of(HomeSigner.this);
    }
  }
}
