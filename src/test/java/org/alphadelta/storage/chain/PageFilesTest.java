package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.storage.chain.PageList.PageFile;
import org.alphadelta.storage.chain.StateNodes.Page;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.disk.Checksum;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.StoreDamage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PageFilesTest {
  private static final Path FOLDER = Path.of("/pages");

  /** More than the cache has tables, so that some share a place in it. */
  private static final int MANY = 70;

  private final FaultyDisk disk = new FaultyDisk();
  private final List<String> calls = new ArrayList<>();
  private final PageFiles files =
      new PageFiles(InterceptedDisk.of(disk, (operation, path) -> calls.add(operation)), FOLDER);

  @BeforeEach
  void createFolder() {
    disk.mkdirs(FOLDER);
  }

  private PageFile appendPage(PageFile file, long number) {
    return files.append(file, List.of(new Page(number, BlockKeys.encodeNumber(number))));
  }

  private void assertFinds(PageFile file, long number) {
    assertThat(files.find(file, number).map(BlockKeys::decodeNumber)).contains(number);
  }

  @Test
  void readsOnlyThePageIfItsTableIsRecent() {
    PageFile file = appendPage(PageFile.empty(1), 1);
    assertFinds(file, 1);
    calls.clear();
    assertFinds(file, 1);
    assertThat(calls).containsExactly("read");
  }

  @Test
  void tellsTheTablesOfOneFileApart() {
    PageFile file = PageFile.empty(1);
    for (int number = 1; number <= MANY; number++) {
      file = appendPage(file, number);
      assertFinds(file, number);
    }
  }

  @Test
  void tellsTheTablesOfDifferentFilesApart() {
    for (int id = 1; id <= MANY; id++) {
      assertFinds(appendPage(PageFile.empty(id), id), id);
    }
  }

  @Test
  void forgetsTheTablesOfADeletedFile() {
    PageFile deleted = appendPage(PageFile.empty(1), 1);
    assertFinds(deleted, 1);
    files.delete(deleted);
    assertFinds(appendPage(PageFile.empty(1), 2), 2);
  }

  @Test
  void refusesAForgedTableThatLeadsBackToItself() {
    PageFile file = appendPage(PageFile.empty(1), 1);
    ByteBuffer table = ByteBuffer.allocate(24).putInt(1).putLong(1).putInt(-24).putInt(0);
    table.putInt(Checksum.of(Bytes.copyOfPrefix(table.array(), table.position())));
    try (DiskFile forged = disk.open(files.path(file))) {
      forged.write(0, Bytes.of(table.array()));
    }
    assertThatThrownBy(() -> files.verify(file)).isInstanceOf(StoreDamage.class);
    assertThatThrownBy(() -> files.find(file, 1)).isInstanceOf(StoreDamage.class);
  }
}
