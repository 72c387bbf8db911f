package org.alphadelta.storage.signing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.crypto.PublicKeyFile;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.SlotFile;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Reads the files in {@code signing/}: signing states, which prevent double signing, and
 * attestations. Reading is safe while the node is running.
 */
public final class SigningFolder {
  private static final String STATE = ".state";
  private static final String SLOT = ".slot";

  /**
   * How often a file is read before it is reported as damaged. A file can look damaged for a moment
   * while the node is writing it.
   */
  private static final int ATTEMPTS = 3;

  private final Disk disk = new ReadOnlyDisk();
  private final HomeLayout home;

  public SigningFolder(HomeLayout home) {
    this.home = home;
  }

  public sealed interface Entry {
    Path path();
  }

  public record State(Path path, SignRecord record) implements Entry {}

  public record Attested(Path path, SignedAttestation attestation) implements Entry {}

  /** A file that is unreadable or has the wrong content. A node refuses to start with it. */
  public record Damaged(StoreDamage damage) implements Entry {
    @Override
    public Path path() {
      return damage.file();
    }

    /**
     * Describes the damage in one line: the file's path, the byte offset and what is wrong there.
     */
    public String reason() {
      return String.valueOf(damage.getMessage());
    }
  }

  public List<Entry> readEntries() {
    List<Entry> entries = new ArrayList<>();
    for (String name : disk.list(home.signing())) {
      Path path = home.signing().resolve(name);
      if (name.endsWith(STATE)) {
        entries.add(readWithRetries(() -> readState(path)));
      } else if (name.endsWith(SLOT)) {
        entries.add(readWithRetries(() -> readAttestation(path)));
      }
    }
    return List.copyOf(entries);
  }

  /**
   * Returns the signing states.
   *
   * @throws StoreDamage if a signing state or an attestation is damaged
   */
  public List<SignRecord> readStates() {
    return statesIn(requireUndamaged(readEntries()));
  }

  /** Returns the entries, or throws the first damage among them. */
  public static List<Entry> requireUndamaged(List<Entry> entries) {
    for (Entry entry : entries) {
      if (entry instanceof Damaged(StoreDamage damage)) {
        throw damage;
      }
    }
    return entries;
  }

  public static List<SignRecord> statesIn(List<Entry> entries) {
    return entries.stream()
        .filter(State.class::isInstance)
        .map(entry -> ((State) entry).record())
        .toList();
  }

  /** Like {@link #readStates}, without those of any other validator that the home has had. */
  public List<SignRecord> readStatesOf(ValidatorId validator) {
    return readStates().stream().filter(state -> state.validator().equals(validator)).toList();
  }

  /** Returns the entries, and then the {@linkplain #findMissingStates() missing states}. */
  public List<Entry> readEntriesAndMissingStates() {
    return Stream.concat(readEntries().stream(), findMissingStates().stream()).toList();
  }

  /**
   * Reports missing signing states, as after a disk was lost or restored. Returns one {@link
   * Damaged} entry for each current chain that has no signing state. A home without a validator key
   * needs none, so its list is empty.
   */
  public List<Damaged> findMissingStates() {
    return StoreDamage.readOr(
        () -> new ChainPointer(disk, home).read().map(this::findMissingStates).orElse(List.of()),
        damage -> List.of(new Damaged(damage)));
  }

  /**
   * Returns one {@link Damaged} entry for each chain of {@code pair} whose signing state file is
   * missing. The list is empty if the home has no validator key.
   */
  List<Damaged> findMissingStates(GenesisPairId pair) {
    Optional<ValidatorId> own = home.validatorId();
    if (own.isEmpty()
        && !disk.exists(home.validatorKey())
        && !disk.exists(PublicKeyFile.pathFor(home.validatorKey()))) {
      return List.of();
    }
    List<String> names = disk.list(home.signing());

    List<Damaged> lacking = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      ChainId chain = pair.chain(kind);
      String begin = chain.genesis().hex() + "-";
      Path path =
          own.map(key -> home.signState(chain, key))
              .orElseGet(() -> home.signing().resolve(begin + "*" + STATE));
      boolean exists =
          own.isPresent()
              ? disk.exists(path)
              : names.stream().anyMatch(name -> name.startsWith(begin) && name.endsWith(STATE));
      if (!exists) {
        lacking.add(
            new Damaged(
                new StoreDamage(
                    path,
                    0,
                    "the signing state is missing for "
                        + chain
                        + ", which this home runs; see docs/monitoring/damage.md")));
      }
    }
    return List.copyOf(lacking);
  }

  private static Entry readWithRetries(Supplier<Entry> reading) {
    for (int attempt = 1; ; attempt++) {
      Entry read = StoreDamage.readOr(reading, Damaged::new);
      if (!(read instanceof Damaged) || attempt == ATTEMPTS) {
        return read;
      }
    }
  }

  private Entry readState(Path path) {
    try (SlotFile file = FileSignState.open(disk, path).orElseThrow(() -> deletedFileError(path))) {
      SignRecord record =
          SignRecord.CODEC
              .decode(file.current())
              .orThrow(why -> new StoreDamage(path, 0, why.sentence()));
      Path expected = home.signState(record.chain(), record.validator());
      return expected.equals(path) ? new State(path, record) : misplacedEntry(path, expected);
    }
  }

  private Entry readAttestation(Path path) {
    SignedAttestation signed =
        new CheckedFile(disk, path, Codec.SMALL_BYTES)
            .readOrThrow(SignedAttestation.CODEC)
            .orElseThrow(() -> deletedFileError(path));
    GenesisPairId pair = signed.attestation().pair();
    Path expected =
        home.attestation(
            pair.network().number(), pair.generation(), signed.attestation().governor());
    return expected.equals(path) ? new Attested(path, signed) : misplacedEntry(path, expected);
  }

  private static Entry misplacedEntry(Path path, Path expected) {
    return new Damaged(
        new StoreDamage(path, 0, "the file's content belongs in " + expected.getFileName()));
  }

  private static StoreDamage deletedFileError(Path path) {
    return new StoreDamage(path, 0, "the file was deleted during the check");
  }
}
