package org.alphadelta.storage.signing;

import static org.alphadelta.journal.inspect.Histories.hash;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.Faults;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.SlotFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSignStateTest {
  private static final int SECTOR = 512;
  private static final ChainId CHAIN =
      new ChainId(NetworkId.TESTNET, 0, ChainKind.ALPHA, hash("genesis"));
  private static final ValidatorId KEY = new ValidatorId(new PublicKey(hash("key").bytes()));

  private final FaultyDisk disk = new FaultyDisk();

  @Test
  void keepsTheWholeSignedMessageOnARealDisk(@TempDir Path home) throws IOException {
    HomeLayout layout = new HomeLayout(home);
    FileSignState state = new FileSignState(new FileDisk(), layout, CHAIN, KEY);
    assertThat(state.load()).isEmpty();
    FileSignState.overwrite(new FileDisk(), layout, SignRecord.initial(CHAIN, KEY));
    SignRecord last = SignRecord.initial(CHAIN, KEY);
    for (SignRecord record : signed(7)) {
      state.store(record);
      last = record;
    }
    state.close();
    FileSignState again = new FileSignState(new FileDisk(), layout, CHAIN, KEY);
    assertThat(again.load()).contains(last);
    assertThat(layout.signing()).isDirectoryContaining("glob:**.state");
    assertThat(again.path().getFileName().toString())
        .isEqualTo(CHAIN.genesis().hex() + "-" + KEY.hex() + ".state");
    again.close();
  }

  /** After a failed sync, Linux still shows a write, and no later sync stores it. */
  @Test
  void storesARecordThatOnlyTheCacheHasBeforeItIsUsed() throws IOException {
    create(disk);
    FaultyDisk device = disk.copy();
    SignRecord cached = signed(1).getFirst();
    state(disk).store(cached);
    Path path = state(disk).path();
    DiskFile throughCache =
        Reflection.newProxy(
            DiskFile.class,
            (proxy, method, arguments) -> {
              method.invoke(device.open(path), arguments);
              return method.invoke(disk.open(path), arguments);
            });
    Disk restarted =
        Reflection.newProxy(
            Disk.class,
            (proxy, method, arguments) ->
                method.getName().equals("open") ? throughCache : method.invoke(disk, arguments));

    assertThat(new FileSignState(restarted, Faults.HOME, CHAIN, KEY).load()).contains(cached);

    assertThat(state(device).load()).contains(cached);
  }

  @Test
  void isNeverCreatedByStoring() throws IOException {
    assertThatThrownBy(() -> state(disk).store(signed(1).get(0)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("is missing");
    assertThat(state(disk).load()).isEmpty();
  }

  @Test
  void neverLosesAReleasedSignatureAtAnyCrash() throws IOException {
    List<SignRecord> records = signed(5);
    List<SignRecord> released = new ArrayList<>();
    int checks =
        Faults.everywhere(
            disk -> create(disk),
            disk -> {
              released.clear();
              FileSignState state = state(disk);
              for (SignRecord record : records) {
                state.store(record);
                released.add(record);
              }
            },
            (how, disk) -> {
              SignRecord found = state(disk).load().orElseThrow();
              int told = released.size();
              List<SignRecord> allowed = new ArrayList<>();
              allowed.add(told == 0 ? SignRecord.initial(CHAIN, KEY) : released.get(told - 1));
              if (told < records.size()) {
                allowed.add(records.get(told));
              }
              assertThat(found).as(how).isIn(allowed);
            });
    assertThat(checks).isGreaterThan(200);
  }

  @Test
  void isAbsentOrFreshWhenItsCreationIsCutOff() throws IOException {
    Faults.everywhere(
        disk -> {},
        disk -> create(disk),
        (how, disk) ->
            assertThat(state(disk).load())
                .as(how)
                .isIn(Optional.empty(), Optional.of(SignRecord.initial(CHAIN, KEY))));
  }

  @Test
  void neverFallsBackWhenABitOfItChanged() throws IOException {
    FaultyDisk written = new FaultyDisk();
    create(written);
    FileSignState state = state(written);
    List<SignRecord> records = signed(4);
    for (SignRecord record : records) {
      state.store(record);
    }
    int size = (int) written.open(state.path()).size();
    int refused = 0;
    for (int bit = 0; bit < size * 8; bit += bit < 8 * 600 ? 1 : 61) {
      FaultyDisk flipped = written.copy();
      flipped.flipBit(state.path(), bit / 8, bit % 8);
      try {
        assertThat(state(flipped).load()).as("bit " + bit).contains(records.get(3));
      } catch (IOException damage) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(1000);
  }

  @Test
  void refusesAccessAfterAFailedSync() throws IOException {
    create(disk);
    FileSignState state = state(disk);
    state.store(signed(1).get(0));
    disk.scheduleFault(disk.countOperations() + 2, FaultyDisk.Fault.IO_ERROR);
    assertThatThrownBy(() -> state.store(signed(2).get(1)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("Input/output error");
    assertThatThrownBy(() -> state.store(signed(2).get(1)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("after an earlier I/O failure");
    assertThatThrownBy(state::load).isInstanceOf(IOException.class);
  }

  @Test
  void refusesAccessAfterAFullDisk() throws IOException {
    create(disk);
    FileSignState state = state(disk);
    disk.limitFreeSpace(10);
    assertThatThrownBy(() -> state.store(signed(1).get(0)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("No space left");
    assertThatThrownBy(state::load).isInstanceOf(IOException.class);
  }

  @Test
  void refusesARecordThatMovesBackwards() throws IOException {
    create(disk);
    FileSignState state = state(disk);
    List<SignRecord> records = signed(3);
    state.store(records.get(2));
    assertThatThrownBy(() -> state.store(records.get(1))).isInstanceOf(IllegalStateException.class);
    SignRecord marked = records.get(2).withLastSignableHeight(9);
    state.store(marked);
    assertThatThrownBy(() -> state.store(records.get(2))).isInstanceOf(IllegalStateException.class);
    assertThat(state(disk).load()).contains(marked);
  }

  @Test
  void raisesTheWatermarkAndNeverLowersIt() throws IOException {
    create(disk);
    SignRecord raised =
        SignRecord.initial(CHAIN, KEY)
            .withRaisedWatermark(new Position(100, 0, SigningStep.PROPOSAL));
    state(disk).store(raised);
    assertThat(state(disk).load()).contains(raised);
    assertThatThrownBy(() -> raised.withRaisedWatermark(new Position(99, 0, SigningStep.PROPOSAL)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(state(disk).load()).contains(raised);
  }

  @Test
  void refusesTheFileOfAnotherChain() throws IOException {
    create(disk);
    ChainId other = new ChainId(NetworkId.TESTNET, 1, ChainKind.ALPHA, hash("other"));
    FileSignState otherState = new FileSignState(disk, Faults.HOME, other, KEY);
    disk.rename(state(disk).path(), otherState.path());
    assertThatThrownBy(otherState::load)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("expected " + other);
  }

  /**
   * The records after each of the first messages of a validator: proposal, prevote, precommit,
   * height after height.
   */
  private static List<SignRecord> signed(int count) {
    List<SignRecord> records = new ArrayList<>();
    SignRecord record = SignRecord.initial(CHAIN, KEY);
    for (int i = 0; i < count; i++) {
      record = record.withSigned(message(1 + i / 3, i % 3));
      records.add(record);
    }
    return records;
  }

  private static OwnMessage message(long height, int phase) {
    Signature signature =
        new Signature(Bytes.ofHex(hash("s" + height + phase).hex() + hash("t" + height).hex()));
    if (phase == 0) {
      return new OwnMessage.OfProposal(
          new BlockProposal(height, 0, hash("value " + height), Optional.empty(), KEY.firstKey()),
          signature);
    }
    VoteType type = phase == 1 ? VoteType.PREVOTE : VoteType.PRECOMMIT;
    return new OwnMessage.OfVote(
        new SignedVote(
            new Vote(type, height, 0, Optional.of(hash("value " + height)), KEY.firstKey()),
            signature));
  }

  private static void create(FaultyDisk disk) {
    FileSignState.overwrite(disk, Faults.HOME, SignRecord.initial(CHAIN, KEY));
  }

  private static FileSignState state(FaultyDisk disk) {
    return new FileSignState(disk, Faults.HOME, CHAIN, KEY);
  }

  /** Stores two records of several sectors, and returns the disk as it was between them. */
  private FaultyDisk storeLargeRecords() throws IOException {
    create(disk);
    state(disk).store(large(8));
    state(disk).store(large(9));
    FaultyDisk before = disk.copy();
    state(disk).store(large(12));
    return before;
  }

  private static SignRecord large(int messages) {
    HeightMemory memory = HeightMemory.EMPTY;
    for (SignRecord record : signed(messages)) {
      memory = memory.with(record.last().orElseThrow());
    }
    return signed(messages).getLast().with(memory);
  }

  private Bytes sector(FaultyDisk of, int at) {
    return of.open(state(disk).path()).read(at, SECTOR);
  }

  private List<Integer> sectorsChangedSince(FaultyDisk before) {
    long size = disk.open(state(disk).path()).size();
    List<Integer> changed =
        IntStream.iterate(0, at -> at < size, at -> at + SECTOR)
            .filter(at -> !sector(disk, at).equals(sector(before, at)))
            .boxed()
            .toList();
    assertThat(changed).hasSizeGreaterThan(3);
    return changed;
  }

  @Test
  void keepsTheRecordBeforeIfAPowerLossTakesAnySectorsOfAWrite() throws IOException {
    FaultyDisk before = storeLargeRecords();
    List<Integer> sectors = sectorsChangedSince(before);
    for (int lost = 0; lost < 1 << sectors.size(); lost++) {
      FaultyDisk torn = disk.copy();
      for (int i = 0; i < sectors.size(); i++) {
        if ((lost & (1 << i)) != 0) {
          torn.open(state(disk).path()).write(sectors.get(i), sector(before, sectors.get(i)));
        }
      }
      assertThat(state(torn).load()).contains(large(lost == 0 ? 12 : 9));
    }
  }

  @Test
  void neverFallsBackWhenSectorsOfALargeRecordAreDamaged() throws IOException {
    Path path = state(disk).path();
    for (int at : sectorsChangedSince(storeLargeRecords())) {
      List<FaultyDisk> damaged = List.of(disk.copy(), disk.copy(), disk.copy());
      damaged.get(0).flipBit(path, at + 1, 0);
      damaged.get(1).open(path).write(at, Bytes.of(new byte[SECTOR]));
      damaged.get(2).open(path).write(at, Bytes.of(new byte[8 * SECTOR]));
      damaged.forEach(one -> assertThatThrownBy(state(one)::load).isInstanceOf(IOException.class));
    }
  }

  @Test
  void aLargeSlotHoldsTheLargestRecord() {
    Bytes largest = Bytes.of(new byte[SignRecord.MAX_BYTES]);
    SlotFile.overwrite(disk, state(disk).path(), SlotFile.LARGE_SLOT_BYTES, largest);
    assertThat(FileSignState.open(disk, state(disk).path()).map(SlotFile::current))
        .contains(largest);
  }
}
