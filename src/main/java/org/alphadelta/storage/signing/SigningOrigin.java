package org.alphadelta.storage.signing;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.CertificateStore;

/**
 * The file {@code signing/origin}, which says that this directory knows all that a validator has
 * signed (ADR 131). It is written for a new key or by a recovery, and no backup restores it.
 * Without it, the directory signs nothing. Changes are durable on return.
 *
 * <p>It is a {@link CheckedFile} with the lines of a {@link SigningHistory}. Reading a damaged one
 * throws {@link StoreDamage}.
 */
public record SigningOrigin(Disk disk, HomeLayout home, ValidatorId validator) {
  private static final int MAX_BYTES = 1 << 20;
  private static final Object WRITING = new Object();

  /** Records that the validator has never signed anything, anywhere. */
  public void declareNeverSigned() {
    write(SigningHistory.neverSigned(validator));
  }

  /** Stores the result of {@link SigningHistory#recover}. */
  public void applyRecovery(Recovery recovery) {
    write(
        SigningHistory.recover(
            validator,
            recovery,
            readStates().values(),
            isStopped(),
            record -> FileSignState.overwrite(disk, home, record)));
  }

  private SignRecord initialRecord(ChainId chain) {
    return SigningHistory.initialRecord(chain, validator, isStopped());
  }

  private boolean isStopped() {
    return new SigningHold(disk, home).stoppedMarker().isSet();
  }

  private Map<ChainId, SignRecord> readStates() {
    Map<ChainId, SignRecord> states = new LinkedHashMap<>();
    for (String name : disk.list(home.signing())) {
      if (name.endsWith(validator.hex() + ".state")) {
        Path path = home.signing().resolve(name);
        try (DiskFile file = disk.open(path)) {
          SignRecord state = FileSignState.read(path, file);
          states.put(state.chain(), state);
        }
      }
    }
    return states;
  }

  /** Returns whether the directory knows all of the validator's signatures. */
  public boolean knowsAllSignatures() {
    return readHistory().knowsAllSignatures();
  }

  /** Fails with exit code 10 unless {@link #knowsAllSignatures}. */
  public void requireAllSignaturesKnown() {
    if (!knowsAllSignatures()) {
      throw OperatorError.safetyStop(recoveryAdvice(home));
    }
  }

  /** Returns one line for the operator of a directory that may not sign. */
  public static String recoveryAdvice(HomeLayout home) {
    return home.root()
        + " does not know what its validator has signed. Run 'adn signer recover' first; see docs/runbooks/lost-disk.md.";
  }

  /** Returns one line for the operator of a directory that may not sign on a pair. */
  public String recoveryAdvice(GenesisPairId pair) {
    return lenientFormat(
        "This validator may have signed on %s, and %s does not know how far. Stop the node, and run 'adn signer recover' with a node of those chains; see docs/runbooks/lost-disk.md.",
        pair, home.root());
  }

  /**
   * Returns whether {@link #tryInitializeState} would succeed on both chains, and changes nothing.
   */
  public boolean canSignOn(GenesisPairId pair, List<UpgradeCertificate> verified) {
    return Stream.of(ChainKind.values())
        .allMatch(kind -> canSignOn(pair.chain(kind), () -> verified));
  }

  private boolean canSignOn(ChainId chain, Supplier<List<UpgradeCertificate>> verified) {
    return readHistory()
        .canSignOn(
            chain, disk.exists(home.signState(chain, validator)), verified, this::mayBeSoleMember);
  }

  /** Returns whether this validator may be a whole committee. Only a home lists its keys here. */
  private boolean mayBeSoleMember(Committee committee) {
    List<PublicKey> keys = home.validatorKeyFiles().readPublicKeys();
    return committee.size() == 1 && (keys.isEmpty() || keys.stream().anyMatch(committee::contains));
  }

  /**
   * Gives a chain an empty signing state, if it has none and the validator cannot have signed
   * there. It can be repeated after a crash, and must have returned before the first signature. The
   * directory's own certificates show when an upgrade activated.
   *
   * @return whether the chain now has a signing state that may be used
   */
  public boolean tryInitializeState(ChainId chain) {
    return tryInitializeState(chain, new CertificateStore(disk, home)::readAll);
  }

  /** Like {@link #tryInitializeState(ChainId)}, with certificates that the caller has verified. */
  public boolean tryInitializeState(ChainId chain, Supplier<List<UpgradeCertificate>> verified) {
    synchronized (WRITING) {
      if (!canSignOn(chain, verified)) {
        return false;
      }
      // The state comes first. In the other order, a crash would make a new chain look lost.
      if (!disk.exists(home.signState(chain, validator))) {
        FileSignState.overwrite(disk, home, initialRecord(chain));
      }
      edit(history -> history.withStarted(chain));
      return true;
    }
  }

  /** Like {@link #tryInitializeState(ChainId)}, for both chains of a pair. */
  public boolean tryInitializeState(GenesisPairId pair) {
    return Stream.of(ChainKind.values()).map(pair::chain).allMatch(this::tryInitializeState);
  }

  /**
   * Prepares a node's home for a pair, like {@link #tryInitializeState(ChainId)}. With a remote
   * signer, the home's files are only stubs, and are always created.
   */
  public boolean tryInitializeNodeStates(GenesisPairId pair, boolean hasSigner) {
    if (!hasSigner) {
      barSigningIfRecoveredLater(pair);
      return (hasStates(pair) || !mustHaveStates(pair)) && tryInitializeState(pair);
    }
    for (ChainKind kind : ChainKind.values()) {
      if (!disk.exists(home.signState(pair.chain(kind), validator))) {
        FileSignState.overwrite(disk, home, initialRecord(pair.chain(kind)).toRemoteSignerStub());
      }
    }
    return true;
  }

  /**
   * A restored node may have to pass through chains that its validator had left when it was
   * recovered.
   */
  private void barSigningIfRecoveredLater(GenesisPairId pair) {
    for (ChainKind kind : ChainKind.values()) {
      ChainId chain = pair.chain(kind);
      synchronized (WRITING) {
        SigningHistory known = readHistory();
        if (known.wasRecoveredOnLaterChain(chain) && !known.hasStarted(chain)) {
          SigningHistory.raiseWatermark(
                  readStates().getOrDefault(chain, initialRecord(chain)), Position.SIGNING_DISABLED)
              .ifPresent(record -> FileSignState.overwrite(disk, home, record));
          edit(history -> history.withStarted(chain));
        }
      }
    }
  }

  /**
   * Returns whether the home's chains show that a pair has had signing states, which an old copy of
   * {@code signing/} would not list.
   */
  public boolean mustHaveStates(GenesisPairId pair) {
    return new ChainDirectory(disk, home, pair).exists();
  }

  public boolean hasStates(GenesisPairId pair) {
    return Stream.of(ChainKind.values())
        .allMatch(kind -> disk.exists(home.signState(pair.chain(kind), validator)));
  }

  /** Keeps a node from starting, as in the archive of a move. A running node is not affected. */
  public void markSuspended() {
    edit(SigningHistory::withSuspension);
  }

  /** Undoes {@link #markSuspended}. */
  public void clearSuspended() {
    edit(SigningHistory::withoutSuspension);
  }

  /**
   * Gives another directory a suspended copy. The caller must retire this one before it resumes.
   */
  public SigningOrigin copySuspendedTo(HomeLayout other) {
    SigningOrigin copy = new SigningOrigin(disk, other, validator);
    copy.write(readHistory().withSuspension());
    return copy;
  }

  /** Deletes the file, so that the directory signs nothing until it is recovered. */
  public void deleteFile() {
    new FileTree(disk, home.signingOriginFile()).delete();
  }

  private void edit(UnaryOperator<SigningHistory> change) {
    synchronized (WRITING) {
      SigningHistory before = readHistory();
      SigningHistory after = change.apply(before);
      if (!after.equals(before)) {
        write(after);
      }
    }
  }

  public SigningHistory readHistory() {
    return new SigningHistory(validator, read(disk, home));
  }

  static List<String> read(Disk disk, HomeLayout home) {
    return new CheckedFile(disk, home.signingOriginFile(), MAX_BYTES)
        .readOrThrow()
        .orElse(Bytes.EMPTY)
        .utf8()
        .lines()
        .toList();
  }

  private void write(SigningHistory history) {
    new CheckedFile(disk, home.signingOriginFile(), MAX_BYTES)
        .replace(Bytes.utf8(String.join("\n", history.lines()) + "\n"));
  }
}
