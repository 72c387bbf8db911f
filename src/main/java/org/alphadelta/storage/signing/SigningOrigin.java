package org.alphadelta.storage.signing;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Splitter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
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
import org.alphadelta.protocol.genesis.UpgradeCertificates;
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
 * <p>It is a {@link CheckedFile} with these lines. Reading a damaged one throws {@link
 * StoreDamage}.
 *
 * <ul>
 *   <li>{@code validator ID} comes first. The file counts for no other validator.
 *   <li>{@code recovered CHAIN TIME DATE}: only chains of later generations can be unsigned, and
 *       only if their upgrade activated at or after {@link Recovery#sinceMillis}. Signing is
 *       disabled on the others.
 *   <li>{@code started HASH}: the chain with this genesis has had a signing state.
 *   <li>{@code suspended}: no node may start until the line is removed.
 * </ul>
 */
public record SigningOrigin(Disk disk, HomeLayout home, ValidatorId validator) {
  private static final int MAX_BYTES = 1 << 20;
  private static final String RECOVERED = "recovered ";
  private static final String SUSPENDED = "suspended";
  private static final Object WRITING = new Object();

  /** Records that the validator has never signed anything, anywhere. */
  public void declareNeverSigned() {
    write(List.of(firstLine()));
  }

  /**
   * Raises the watermarks of a recovery. Nobody has said how far the validator got on its earlier
   * chains, so it may never sign there again. Signing is disabled on later chains, even if they
   * have a state, unless their upgrade came after the recovery. A stub that a remote signer has
   * left counts as a lost state.
   */
  public void applyRecovery(Recovery recovery) {
    ChainId newest = recovery.newestChain();
    Map<ChainId, SignRecord> states = readStates();
    Map<ChainId, Position> all = new LinkedHashMap<>(recovery.watermarks());
    states.keySet().stream()
        .filter(chain -> !chain.isLaterThan(newest))
        .forEach(chain -> all.putIfAbsent(chain, Position.SIGNING_DISABLED));
    all.forEach(
        (chain, to) -> raiseWatermark(states.getOrDefault(chain, initialRecord(chain)), to));
    String recovered =
        RECOVERED
            + newest.canonical().hex()
            + " "
            + recovery.sinceMillis()
            + " "
            + Instant.now().toEpochMilli();
    write(
        Stream.concat(
                Stream.of(firstLine(), recovered),
                all.keySet().stream().map(SigningOrigin::startedLine))
            .toList());
  }

  /** A validator that has stopped for a relaunch must not sign on the chains of a late upgrade. */
  private SignRecord initialRecord(ChainId chain) {
    SignRecord fresh = SignRecord.initial(chain, validator);
    return new SigningHold(disk, home).stoppedMarker().isSet()
        ? fresh.withLastSignableHeight(0)
        : fresh;
  }

  private void raiseWatermark(SignRecord before, Position to) {
    if (before.isRemoteSignerStub()) {
      FileSignState.overwrite(
          disk,
          home,
          new SignRecord(before.chain(), validator, to, Optional.empty(), 0, before.lastHeight()));
    } else if (to.compareTo(before.watermark()) > 0) {
      FileSignState.overwrite(disk, home, before.withRaisedWatermark(to));
    } else if (to.height() == before.watermark().height()) {
      FileSignState.overwrite(disk, home, before.withoutLastMessageIfInMemory());
    }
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

  /** Returns whether the validator is known to have had a signing state. */
  public boolean hasHadSignState() {
    return readLinesIfOwnValidator().size() > 1;
  }

  /** Returns whether the directory knows all of the validator's signatures. */
  public boolean knowsAllSignatures() {
    List<String> lines = readLinesIfOwnValidator();
    return !lines.isEmpty() && !lines.contains(SUSPENDED);
  }

  /** Fails with exit code 10 unless {@link #knowsAllSignatures}. */
  public void requireAllSignaturesKnown() {
    if (!knowsAllSignatures()) {
      throw OperatorError.safetyStop(recoveryAdvice());
    }
  }

  /** Returns one line for the operator of a directory that may not sign. */
  public String recoveryAdvice() {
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
    List<String> lines = readLinesIfOwnValidator();
    boolean hasState = disk.exists(home.signState(chain, validator));
    if (lines.isEmpty() || lines.contains(startedLine(chain))) {
      return hasState && !lines.isEmpty();
    }
    return readLastRecovery().stream()
        .allMatch(
            last ->
                chain.isLaterThan(last.chain())
                    && last.precedesUpgradeTo(chain, verified, this::mayBeSoleMember));
  }

  /** Returns whether this validator may be a whole committee. Only a home lists its keys here. */
  private boolean mayBeSoleMember(Committee committee) {
    List<PublicKey> keys = home.validatorKeyFiles().readPublicKeys();
    return committee.size() == 1 && (keys.isEmpty() || keys.stream().anyMatch(committee::contains));
  }

  /**
   * Returns {@link Recovery#sinceMillis} of the last recovery, or 0 if it has disabled no later
   * chains.
   */
  public long recoveryCutoffMillis() {
    return readLastRecovery().map(Recovered::sinceMillis).orElse(0L);
  }

  /** Returns the date of the last recovery, or 0 if there was none or its line has no date. */
  public long recoveredMillis() {
    return readLastRecovery().map(Recovered::atMillis).orElse(0L);
  }

  private Optional<Recovered> readLastRecovery() {
    return readLinesIfOwnValidator().stream()
        .filter(line -> line.startsWith(RECOVERED))
        .findFirst()
        .map(Recovered::parse);
  }

  /** The line {@code recovered}. */
  private record Recovered(ChainId chain, long sinceMillis, long atMillis) {
    static Recovered parse(String line) {
      List<String> words = Splitter.on(' ').splitToList(line);
      return new Recovered(
          ChainId.CODEC.decode(Bytes.ofHex(words.get(1))).orThrow(),
          Digits.toLong(words.get(2)),
          words.size() > 3 ? Digits.toLong(words.get(3)) : 0);
    }

    /**
     * Returns whether the recovery came before the upgrade that has created a later chain. An
     * activation block that only this validator has signed proves nothing: a hostile node can hide
     * the first one, and lead the validator to make it again.
     */
    boolean precedesUpgradeTo(
        ChainId later, Supplier<List<UpgradeCertificate>> verified, Predicate<Committee> isOwn) {
      return sinceMillis == 0
          || verified.get().stream()
              .filter(
                  one ->
                      UpgradeCertificates.successor(one.terms()).chain(later.kind()).equals(later))
              .map(one -> isOwn.test(one.committee()) ? 0 : one.activation().timeMillis())
              .min(Long::compare)
              .filter(activated -> activated >= sinceMillis)
              .isPresent();
    }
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
      editLines(lines -> lines.add(startedLine(chain)));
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
        if (wasRecoveredOnLaterChain(chain)
            && !readLinesIfOwnValidator().contains(startedLine(chain))) {
          raiseWatermark(
              readStates().getOrDefault(chain, initialRecord(chain)), Position.SIGNING_DISABLED);
          editLines(lines -> lines.add(startedLine(chain)));
        }
      }
    }
  }

  /** Returns whether the last recovery was on later chains than this one. */
  public boolean wasRecoveredOnLaterChain(ChainId chain) {
    return readLastRecovery().filter(last -> last.chain().isLaterThan(chain)).isPresent();
  }

  /**
   * Returns whether the home's chains show that a pair has had signing states, which an old copy of
   * {@code signing/} would not list. They show nothing in a cluster, whose machines also follow
   * chains without signing.
   */
  public boolean mustHaveStates(GenesisPairId pair) {
    return !disk.exists(home.clusterKey()) && new ChainDirectory(disk, home, pair).exists();
  }

  public boolean hasStates(GenesisPairId pair) {
    return Stream.of(ChainKind.values())
        .allMatch(kind -> disk.exists(home.signState(pair.chain(kind), validator)));
  }

  /** Keeps a node from starting, as in the archive of a move. A running node is not affected. */
  public void markSuspended() {
    editLines(lines -> lines.add(SUSPENDED));
  }

  /** Undoes {@link #markSuspended}. */
  public void clearSuspended() {
    editLines(lines -> lines.remove(SUSPENDED));
  }

  /**
   * Gives another directory a suspended copy. The caller must retire this one before it resumes.
   */
  public SigningOrigin copySuspendedTo(HomeLayout other) {
    SigningOrigin copy = new SigningOrigin(disk, other, validator);
    copy.write(
        Stream.concat(readLinesIfOwnValidator().stream(), Stream.of(SUSPENDED))
            .distinct()
            .toList());
    return copy;
  }

  /** Deletes the file, so that the directory signs nothing until it is recovered. */
  public void deleteFile() {
    new FileTree(disk, home.signingOriginFile()).delete();
  }

  private void editLines(Predicate<Set<String>> edit) {
    synchronized (WRITING) {
      Set<String> lines = new LinkedHashSet<>(readLinesIfOwnValidator());
      if (!lines.isEmpty() && edit.test(lines)) {
        write(lines);
      }
    }
  }

  private List<String> readLinesIfOwnValidator() {
    List<String> lines = read(disk, home);
    return lines.contains(firstLine()) ? lines : List.of();
  }

  static List<String> read(Disk disk, HomeLayout home) {
    return new CheckedFile(disk, home.signingOriginFile(), MAX_BYTES)
        .readOrThrow()
        .orElse(Bytes.EMPTY)
        .utf8()
        .lines()
        .toList();
  }

  private void write(Collection<String> lines) {
    new CheckedFile(disk, home.signingOriginFile(), MAX_BYTES)
        .replace(Bytes.utf8(String.join("\n", lines) + "\n"));
  }

  private String firstLine() {
    return "validator " + validator.hex();
  }

  static String startedLine(ChainId chain) {
    return "started " + chain.genesis().hex();
  }
}
