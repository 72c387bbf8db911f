package org.alphadelta.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.TestFiles;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.JournalAnchorFile;

/** Homes of stopped nodes that have a journal and nothing else. */
public final class JournalHome {
  private JournalHome() {}

  public static Path of(Path home, List<JournalRecord> records) throws IOException {
    Files.createDirectories(home.resolve("config"));
    Files.createFile(home.resolve("config/adn.conf"));
    Files.createDirectories(home.resolve("signing"));
    Files.createDirectories(home.resolve("journal"));
    HomeLayout layout = new HomeLayout(home);
    new FormatFile(layout).writeIfAbsent(new FileDisk());
    JournalAnchorFile.create(new FileDisk(), layout, JournalAnchor.EMPTY.canonical()).close();
    Forgery.write(layout.journal(), records);
    return home;
  }

  /** Changes a bit of a journal's log; returns the log. */
  public static Path damage(Path home, long offset) throws IOException {
    Path log = TestFiles.first(home.resolve("journal"), ".log");
    TestFiles.flipBit(log, offset);
    return log;
  }
}
