package org.alphadelta.store.signing;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.store.chain.ChainDirectory;
import org.alphadelta.store.disk.CheckedFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFile;
import org.alphadelta.store.disk.FileTree;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;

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
 *   <li>{@code recovered CHAIN}: only the chains of later generations are known to be unsigned.
 *   <li>{@code started HASH}: the chain with this genesis has had a signing state.
 *   <li>{@code suspended}: no node may start until the line is removed.
 * </ul>
 */
public record SigningOrigin(Disk disk, HomeLayout home, ValidatorId validator) {
  private static final int MAX_BYTES = 1 << 20;
  private static final String RECOVERED = "recovered ";
  private static final String SUSPENDED = "suspended";
  private static final Object WRITING = new Object();

  /** A position that no chain reaches. */
  private static final Position FOR_EVER =
      new Position(Long.MAX_VALUE - 1, Integer.MAX_VALUE, SigningStep.PRECOMMIT);

  /** Records that the validator has never signed anything, anywhere. */
  public void declareNew() {
    write(List.of(firstLine()));
  }

  /**
   * Raises the watermarks of these chains, and records that the validator has signed on no later
   * generation. Nobody has said how far it got on its other chains, so it may never sign there
   * again. A stub that a remote signer has left counts as a lost state.
   */
  public void recover(Map<ChainId, Position> watermarks) {
    ChainId newest = Collections.max(watermarks.keySet(), ChainId.BY_SUCCESSION);
    Map<ChainId, SignRecord> states = states();
    Map<ChainId, Position> all = new LinkedHashMap<>(watermarks);
    states.keySet().stream()
        .filter(chain -> !chain.isLaterThan(newest))
        .forEach(chain -> all.putIfAbsent(chain, FOR_EVER));
    all.forEach(
        (chain, to) -> raise(states.getOrDefault(chain, SignRecord.fresh(chain, validator)), to));
    write(
        Stream.concat(
                Stream.of(firstLine(), RECOVERED + newest.canonical().hex()),
                states.keySet().stream().map(SigningOrigin::started))
            .toList());
  }

  private void raise(SignRecord before, Position to) {
    if (before.isAtSigner()) {
      FileSignState.overwrite(
          disk,
          home,
          new SignRecord(before.chain(), validator, to, Optional.empty(), 0, before.lastHeight()));
    } else if (to.compareTo(before.watermark()) > 0) {
      FileSignState.overwrite(disk, home, before.raisedTo(to));
    } else if (to.height() == before.watermark().height()) {
      FileSignState.overwrite(disk, home, before.resumed());
    }
  }

  private Map<ChainId, SignRecord> states() {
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
  public boolean hasStarted() {
    return lines().size() > 1;
  }

  /** Returns whether the directory knows all of the validator's signatures. */
  public boolean isKnown() {
    List<String> lines = lines();
    return !lines.isEmpty() && !lines.contains(SUSPENDED);
  }

  /** Fails with exit code 10 unless {@link #isKnown}. */
  public void require() {
    if (!isKnown()) {
      throw new OperatorError(ExitCode.SAFETY_STOP, advice());
    }
  }

  /** Returns one line for the operator of a directory that may not sign. */
  public String advice() {
    return home.home()
        + " does not know what its validator has signed. Run 'adn signer recover' first; see docs/runbooks/lost-disk.md.";
  }

  /** Returns what {@link #start} would return, and changes nothing. */
  public boolean allows(ChainId chain) {
    List<String> lines = lines();
    return !lines.isEmpty()
        && (disk.exists(home.signState(chain, validator)) || isUnsigned(chain, lines));
  }

  /**
   * Gives a chain an empty signing state, if it has none and the validator cannot have signed
   * there. It can be repeated after a crash, and must have returned before the first signature.
   *
   * @return whether the chain now has a signing state that may be used
   */
  public boolean start(ChainId chain) {
    synchronized (WRITING) {
      if (!allows(chain)) {
        return false;
      }
      // The state comes first. In the other order, a crash would make a new chain look lost.
      if (!disk.exists(home.signState(chain, validator))) {
        FileSignState.overwrite(disk, home, SignRecord.fresh(chain, validator));
      }
      change(lines -> lines.add(started(chain)));
      return true;
    }
  }

  /** Like {@link #start(ChainId)}, for both chains of a pair. */
  public boolean start(GenesisPairId pair) {
    return Stream.of(ChainKind.values()).map(pair::chain).allMatch(this::start);
  }

  /**
   * Prepares a node's home for a pair, like {@link #start(ChainId)}. With a remote signer, the
   * home's files are only stubs, and are always created.
   */
  public boolean startNode(GenesisPairId pair, boolean hasSigner) {
    if (!hasSigner) {
      // An old copy of signing/ does not list the chains that the home has run since.
      return (hasStates(pair) || !new ChainDirectory(disk, home, pair).exists()) && start(pair);
    }
    for (ChainKind kind : ChainKind.values()) {
      if (!disk.exists(home.signState(pair.chain(kind), validator))) {
        FileSignState.overwrite(
            disk, home, SignRecord.fresh(pair.chain(kind), validator).atSigner());
      }
    }
    return true;
  }

  /** Returns whether both chains of a pair have a signing state. */
  public boolean hasStates(GenesisPairId pair) {
    return Stream.of(ChainKind.values())
        .allMatch(kind -> disk.exists(home.signState(pair.chain(kind), validator)));
  }

  private static boolean isUnsigned(ChainId chain, List<String> lines) {

    return !lines.contains(started(chain))
        && lines.stream()
            .filter(line -> line.startsWith(RECOVERED))
            .map(line -> Bytes.ofHex(line.substring(RECOVERED.length())))
            .allMatch(recovered -> chain.isLaterThan(ChainId.CODEC.decode(recovered).orThrow()));
  }

  /** Keeps a node from starting, as in the archive of a move. A running node is not affected. */
  public void suspend() {
    change(lines -> lines.add(SUSPENDED));
  }

  /** Undoes {@link #suspend}. */
  public void resume() {
    change(lines -> lines.remove(SUSPENDED));
  }

  /**
   * Gives another directory a suspended copy. The caller must retire this one before it resumes.
   */
  public SigningOrigin copyTo(HomeLayout other) {
    SigningOrigin copy = new SigningOrigin(disk, other, validator);
    copy.write(Stream.concat(lines().stream(), Stream.of(SUSPENDED)).distinct().toList());
    return copy;
  }

  /** Deletes the file, so that the directory signs nothing until it is recovered. */
  public void revoke() {
    new FileTree(disk, home.signingOrigin()).delete();
  }

  private void change(Predicate<Set<String>> edit) {
    synchronized (WRITING) {
      Set<String> lines = new LinkedHashSet<>(lines());
      if (!lines.isEmpty() && edit.test(lines)) {
        write(lines);
      }
    }
  }

  private List<String> lines() {
    List<String> lines = read(disk, home);
    return lines.contains(firstLine()) ? lines : List.of();
  }

  static List<String> read(Disk disk, HomeLayout home) {
    return switch (new CheckedFile(disk, home.signingOrigin(), MAX_BYTES).read()) {
      case CheckedFile.Absent absent -> List.of();
      case CheckedFile.Damaged damaged ->
          throw new StoreDamage(home.signingOrigin(), 0, damaged.reason());
      case CheckedFile.Content content -> content.bytes().utf8().lines().toList();
    };
  }

  private void write(Collection<String> lines) {
    new CheckedFile(disk, home.signingOrigin(), MAX_BYTES)
        .replace(Bytes.utf8(String.join("\n", lines) + "\n"));
  }

  private String firstLine() {
    return "validator " + validator.hex();
  }

  private static String started(ChainId chain) {
    return "started " + chain.genesis().hex();
  }
}
