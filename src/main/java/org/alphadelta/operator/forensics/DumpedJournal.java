package org.alphadelta.operator.forensics;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import com.google.common.io.ByteStreams;
import com.google.common.io.MoreFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.ExportFile;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.RecordJson;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.journal.inspect.verify.JournalStreamCheckpoint;
import org.alphadelta.journal.inspect.verify.SignedNote;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.NameLookup;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Room;

/**
 * The journal in an archive of {@code adn debug dump}. Its folder has an export, and one signed
 * checkpoint of all its streams.
 */
public final class DumpedJournal implements RecordSource {
  public static final String FOLDER = "journal";

  /** The most events of an audit that a dump holds. */
  static final int MAX_AUDIT_EVENTS = 10_000;

  /** The most that a reader unpacks, which is several million events. */
  private static final long MAX_UNPACKED_BYTES = 2L << 30;

  /** The folder has about five files. */
  private static final int MAX_FILES = 256;

  private static final String NEWEST_AUDIT = "newest-audit-";
  private static final String EVENTS = "events";
  private static final String EXPORT = ".jsonl";
  private static final String CHECKPOINT = "checkpoint";
  private static final String NODE_KEY = "node-key.pub";
  private static final String NAMES = "names.txt";

  /** A dump of release 0.5.0 has the journal from before a handover beside the folder. */
  private static final String ARCHIVED = "archive.jsonl";

  private static final int MAX_TEXT_BYTES = 1 << 20;

  static final Finding AUDIT_OMITTED =
      Finding.of(
          Finding.Kind.UNCHECKED,
          "an audit was too long for this dump; its newest events are in "
              + FOLDER
              + "/"
              + NEWEST_AUDIT
              + "*, unsigned");

  private final Path folder;
  private final JournalHistory events;
  private final List<Finding> findings = new ArrayList<>();

  private DumpedJournal(Path folder) throws IOException {
    this.folder = folder;
    RecordSource signed = openExport(folder.resolve(EVENTS + EXPORT));
    RecordSource archived = openExport(folder.resolveSibling(ARCHIVED));
    this.events =
        new JournalHistory(
            signed,
            JournalHistory.selectEarlier(JournalHistory.readPreviousEnds(signed), archived));
  }

  private RecordSource openExport(Path file) throws IOException {
    if (!FileStatus.exists(file)) {
      return JournalHistory.NOTHING;
    }
    ExportFile export = ExportFile.open(file, unpackEntry(file));
    findings.addAll(export.findings());
    return export;
  }

  /** Returns empty if the file is no ZIP archive. The archive stays open until the process ends. */
  static Optional<DumpedJournal> open(Path file) throws IOException {
    return open(file, MAX_UNPACKED_BYTES);
  }

  static Optional<DumpedJournal> open(Path file, long maxBytes) throws IOException {
    if (!FileStatus.isRegularFile(file) || !readText(file, 2).equals("PK")) {
      return Optional.empty();
    }
    try {
      Path folder = FileSystems.newFileSystem(file).getPath(FOLDER);
      if (exceedsLimits(folder, maxBytes)) {
        throw OperatorError.no(
            lenientFormat(
                "The journal in %s unpacks to more than %s MiB or %s files, so it is not read. If you trust the archive, unzip it and give journal/events.jsonl as --file.",
                file, maxBytes >> 20, MAX_FILES));
      }
      if (hasFile(folder, EVENTS + "@*")) {
        throw new OperatorError(
            ExitCode.WRONG_BUILD,
            file
                + " is the dump of a cluster on PostgreSQL. Read it with adn 0.4.0, or unzip it and give journal/events.jsonl as --file.");
      }
      DumpedJournal dump = new DumpedJournal(folder);
      if (dump.streams().isEmpty()
          && dump.findings.isEmpty()
          && dump.readLines(CHECKPOINT).isEmpty()) {
        throw OperatorError.cannotTell(file + " has no journal. Its README.txt says why.");
      }
      return Optional.of(dump);
    } catch (IOException | ProviderNotFoundException e) {
      throw OperatorError.no(
          file + " is a damaged archive, or has no journal. Create one with 'adn debug dump'.");
    }
  }

  /** Exports are read in pages, and each page would inflate a ZIP entry again from its start. */
  private static Path unpackEntry(Path entry) {
    try (InputStream in = Files.newInputStream(entry)) {
      Path copy = ScratchFolder.createUntilExit().path().resolve(EVENTS + EXPORT);
      Files.copy(in, copy);
      return copy;
    } catch (IOException e) {
      throw OperatorError.cannotTell(
          "Cannot unpack the dump's journal into the temporary directory ("
              + e.getMessage()
              + "). Make room there, or name another with ADN_JAVA_OPTS=-Djava.io.tmpdir=DIR.");
    }
  }

  /** Unpacks the files to count their bytes, because an archive's headers can state any size. */
  private static boolean exceedsLimits(Path folder, long maxBytes) throws IOException {
    List<Path> files = new ArrayList<>(MoreFiles.listFiles(folder));
    files.add(folder.resolveSibling(ARCHIVED));
    if (files.size() > MAX_FILES) {
      return true;
    }
    long freeBytes = maxBytes;
    for (Path file : Iterables.filter(files, FileStatus::isRegularFile)) {
      try (InputStream in = Files.newInputStream(file)) {
        freeBytes -= ByteStreams.exhaust(ByteStreams.limit(in, freeBytes + 1));
      }
    }
    return freeBytes < 0;
  }

  private static boolean hasFile(Path folder, String glob) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
      return files.iterator().hasNext();
    }
  }

  private static String readText(Path file, int maxBytes) throws IOException {
    if (!FileStatus.isRegularFile(file)) {
      return "";
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(maxBytes), StandardCharsets.UTF_8);
    }
  }

  private List<String> readLines(String name) throws IOException {
    return readText(folder.resolve(name), MAX_TEXT_BYTES).lines().toList();
  }

  public Journal toJournal() throws IOException {
    List<Finding> all = new ArrayList<>(findings);
    checkSignature(Optional.empty())
        .filter(one -> one.kind() != Finding.Kind.UNCHECKED)
        .ifPresent(all::add);
    if (hasFile(folder, NEWEST_AUDIT + "*")) {
      all.add(AUDIT_OMITTED);
    }
    return new Journal(this, all, Optional.empty(), false)
        .withNames(Suppliers.ofInstance(readValidatorNames()));
  }

  /** Returns the names that the node knew. They are not signed. */
  private ValidatorNames readValidatorNames() throws IOException {
    SortedMap<PublicKey, DisplayName> names = new TreeMap<>();
    for (String line : readLines(NAMES)) {
      String[] words = line.split(" ", 2);
      parseKey(words[0])
          .ifPresent(
              key ->
                  DisplayName.parse(words[words.length - 1])
                      .ifPresent(name -> names.put(key, name)));
    }
    return new ValidatorNames(names);
  }

  private static Optional<PublicKey> parseKey(String hex) {
    try {
      return Optional.of(PublicKey.ofHex(hex));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Checks that the signature covers exactly these records.
   *
   * @param trusted the node key that the reader expects; anybody can sign with the archive's own
   */
  Optional<Finding> checkSignature(Optional<PublicKey> trusted) throws IOException {
    List<String> lines = readLines(CHECKPOINT);
    Optional<PublicKey> own = parseKey(String.join("", readLines(NODE_KEY)));
    Optional<PublicKey> signer = trusted.or(() -> own);
    if (lines.isEmpty() || signer.isEmpty()) {
      return finding(
          trusted.isPresent() ? Finding.Kind.WRONG : Finding.Kind.UNKNOWN,
          "this dump is not signed; see its README.txt");
    }
    SignedNote note = SignedNote.parse(lines).getFirst();
    if (!note.isSignedBy(lines.getFirst(), signer.get(), Ed25519.verifier())) {
      return finding(
          Finding.Kind.WRONG, "this dump is not signed by node key " + signer.get().hex());
    }
    List<JournalStreamCheckpoint> found = JournalStreamCheckpoint.of(events.own());
    if (found.isEmpty() || !note.text().equals(JournalStreamCheckpoint.format(found))) {
      return finding(
          Finding.Kind.REWRITTEN, "the records of this dump differ from those that were signed");
    }
    return trusted.isPresent()
        ? Optional.empty()
        : finding(
            Finding.Kind.UNCHECKED,
            "this dump is signed by node key "
                + signer.get().hex()
                + "; give --node-key to require the key that you know");
  }

  private static Optional<Finding> finding(Finding.Kind kind, String what) {
    return Optional.of(Finding.of(kind, what));
  }

  @Override
  public List<String> streams() {
    return events.streams();
  }

  @Override
  public void read(String stream, long from, Visitor visitor) {
    events.read(stream, from, visitor);
  }

  /** Fills the folder. Each step may fail by itself, and may run on another thread. */
  public static final class Writer {
    private final JournalSource.Opener opener;
    private volatile Supplier<ValidatorNames> names = () -> ValidatorNames.NONE;

    /** What the signature covers. It is empty until a whole, undamaged journal is exported. */
    private volatile List<JournalStreamCheckpoint> exported = List.of();

    /** Reads a home, without asking its node. */
    public Writer(HomeLayout home) {
      this.opener = () -> HomeJournal.openWithoutNode(home);
    }

    /** Reads through a node's admin port. */
    public Writer(NodeHttpClient admin) {
      this.opener =
          () ->
              new Journal(
                      RemoteRecords.of(admin, /* isAdminPort= */ true),
                      List.of(),
                      Optional.empty(),
                      true)
                  .withNames(
                      () -> NameLookup.fetchFromNode(AdminAccess.discoverPublicClient(admin)));
    }

    public void exportEvents(Path folder) throws IOException {
      Journal journal = opener.open();
      names = journal.names();
      List<String> streams = journal.source().streams();
      if (!streams.stream().allMatch(Streams::isWellFormed)) {
        throw OperatorError.no("a stream has an invalid name");
      }
      Files.createDirectories(folder);
      List<JournalStreamCheckpoint> written =
          export(journal.source(), streams, folder.resolve(EVENTS + EXPORT));
      exported = journal.isDamaged() ? List.of() : written;
    }

    /**
     * A signature covers whole streams, and a long audit would take up the time for all others. So
     * only its newest events are exported, to a file beside the signed ones.
     *
     * @return the checkpoints of the streams in {@code file}
     */
    static List<JournalStreamCheckpoint> export(
        RecordSource source, Collection<String> streams, Path file) throws IOException {
      SortedMap<String, JournalStreamCheckpoint> checkpoints = new TreeMap<>();
      try (OutputStream out = new BufferedOutputStream(Room.openChecked(file))) {
        for (String stream : streams) {
          long omitted =
              Streams.isAudit(stream) ? source.readLastSequence(stream) - MAX_AUDIT_EVENTS : 0;
          if (omitted <= 0) {
            writeTimeline(Timeline.of(source, List.of(stream)), out)
                .toCheckpoint(stream)
                .ifPresent(one -> checkpoints.put(stream, one));
          } else {
            Path newest =
                file.resolveSibling(
                    NEWEST_AUDIT
                        + (Streams.isEarlier(stream) ? "earlier-" : "")
                        + file.getFileName());
            try (OutputStream beside = new BufferedOutputStream(Room.openChecked(newest))) {
              writeTimeline(
                  Timeline.forwardFrom(source, Map.of(stream, omitted), Map.of()), beside);
            }
          }
        }
      } catch (OperatorError cut) {
        Files.delete(file); // half an export would pass for a whole one
        throw cut;
      }
      return List.copyOf(checkpoints.values());
    }

    private static JournalStreamCheckpoint.Leaves writeTimeline(Timeline timeline, OutputStream out)
        throws IOException {
      var leaves = new JournalStreamCheckpoint.Leaves(Long.MAX_VALUE);
      for (var records = timeline.records().iterator(); records.hasNext(); ) {
        JournalRecord record = records.next();
        out.write((RecordJson.toExportJson(record) + "\n").getBytes(StandardCharsets.UTF_8));
        leaves.visit(new StoredEntry.Recorded(record.sequence(), record));
      }
      return leaves;
    }

    /** Signs the export with the node key, unless it is incomplete or damaged. */
    public void sign(Path folder, HomeLayout home, CommandContext context)
        throws IOException, ConfigException, KeyFileException {
      List<JournalStreamCheckpoint> all = exported;
      if (all.isEmpty()) {
        throw OperatorError.no("the journal is empty, damaged or not wholly exported");
      }
      KeyPair key = HomeFiles.readNodeKey(HomeFiles.loadConfig(home, context));
      Files.writeString(folder.resolve(NODE_KEY), key.publicKey().hex() + "\n");
      Files.writeString(
          folder.resolve(CHECKPOINT), JournalStreamCheckpoint.sign(all, key).toString());
    }

    public void writeValidatorNames(Path folder) throws IOException {
      Files.writeString(
          Files.createDirectories(folder).resolve(NAMES),
          String.join(
              "",
              Json.mapList(
                  names.get().names().entrySet(),
                  one -> one.getKey().hex() + " " + one.getValue() + "\n")));
    }
  }
}
