import com.google.common.primitives.Longs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.AkkaEnvelope;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.AkkaKey;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoppedJournal;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.signing.JournalAnchorFile;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteBatch;

/**
 * Gives a validator that has run once the journal of a long run with much trouble: conditions,
 * missed heights and admin requests. The run ends now.
 */
final class LongJournal {
  private static final long MILLIS_BETWEEN_EVENTS = Duration.ofSeconds(30).toMillis();
  private static final List<ConditionCode> CONDITIONS =
      List.of(ConditionCode.DISK_SLOW, ConditionCode.TOO_FEW_PEERS, ConditionCode.LINK_SLOW);
  private static final EventCodecs CODECS = NodeEvents.codecs();

  private final DB store;
  private final Map<String, Integer> numbers = new TreeMap<>();
  private final Map<String, HashChain> ends = new TreeMap<>();
  private final Random random = new Random(1);
  private long millis;
  private long written;

  private LongJournal(DB store, long beginsMillis) {
    this.store = store;
    this.millis = beginsMillis;
  }

  /** The arguments are the home of a stopped validator, and the least number of events. */
  public static void main(String[] arguments) throws IOException {
    HomeLayout home = new HomeLayout(Path.of(arguments[0]));
    long events = Long.parseLong(arguments[1]);
    RecordSource source = StoppedJournal.of(home.journal()).source();
    List<JournalRecord> real = Timeline.of(source, source.streams()).records().toList();
    FileDisk disk = new FileDisk();
    disk.list(home.journal()).forEach(name -> disk.delete(home.journal().resolve(name)));
    try (DB store = LevelEngine.NATIVE.open(home.journal());
        JournalAnchorFile anchor = JournalAnchorFile.open(disk, home).orElseThrow()) {
      long beginsMillis = System.currentTimeMillis() - events * MILLIS_BETWEEN_EVENTS;
      LongJournal journal = new LongJournal(store, beginsMillis);
      JournalRecord first = journal.writeRun(real, events);
      anchor.replace(
          JournalAnchor.of(Optional.of(first.link()), List.copyOf(journal.ends.values()))
              .canonical());
    }
  }

  /** Puts the trouble before the real run's stop. Returns the journal's first record. */
  private JournalRecord writeRun(List<JournalRecord> real, long events) throws IOException {
    List<JournalRecord> run = new ArrayList<>();
    List<NodeEvent> ofNode = new ArrayList<>();
    for (JournalRecord record : real) {
      if (!record.stream().equals(Streams.NODE)) {
        store(record);
      } else if (CODECS.decode(record) instanceof EventReading.Known known) {
        ofNode.add((NodeEvent) known.event());
      }
    }
    NodeEvent stop = ofNode.removeLast();
    NodeEvent.SignStateCreated signs =
        ofNode.stream()
            .filter(NodeEvent.SignStateCreated.class::isInstance)
            .map(NodeEvent.SignStateCreated.class::cast)
            .findFirst()
            .orElseThrow();
    for (NodeEvent event : ofNode) {
      run.add(append(Streams.NODE, event));
    }
    while (written < events) {
      writeTrouble(signs);
    }
    append(Streams.NODE, stop);
    return run.getFirst();
  }

  private void writeTrouble(NodeEvent.SignStateCreated signs) throws IOException {
    long before = written;
    long began = millis;
    String code = CONDITIONS.get(random.nextInt(CONDITIONS.size())).label();
    String subject = "subject " + random.nextInt(8);
    String sentence = "the benchmark has made up this trouble, which took " + random.nextInt(9999);
    append(
        Streams.NODE,
        new NodeEvent.ConditionStarted(
            code, subject, began, sentence + " ms", List.of(), Optional.empty(), 0));
    millis += 1_000 + random.nextInt(20_000);
    append(Streams.NODE, new NodeEvent.ConditionEnded(code, subject, Optional.of(millis - began)));
    if (random.nextInt(3) == 0) {
      append(
          Streams.NODE,
          new DutyEvent.HeightsMissed(
              signs.chain(),
              signs.key(),
              10 * written,
              10 * written + 2,
              3,
              began,
              millis,
              Optional.empty(),
              Optional.empty()));
    }
    if (random.nextInt(6) == 0) {
      var request = new AdminEvent.AdminRequested("owner", "", "transfer", "", Optional.empty());
      append(Streams.AUDIT, request);
      append(Streams.AUDIT, request.toOutcome(AdminEvent.ACCEPTED));
    }
    millis = began + (written - before) * MILLIS_BETWEEN_EVENTS;
  }

  private JournalRecord append(String stream, Canonical event) throws IOException {
    HashChain end = ends.getOrDefault(stream, HashChain.start(stream));
    JournalRecord record = end.buildNextRecord(event, CODECS, millis).record();
    store(record);
    return record;
  }

  private void store(JournalRecord record) throws IOException {
    String stream = record.stream();
    try (WriteBatch batch = store.createWriteBatch()) {
      if (!numbers.containsKey(stream)) {
        int next = AkkaKey.FIRST_STREAM + numbers.size();
        numbers.put(stream, next);
        batch.put(AkkaKey.encodeNameKey(next), stream.getBytes(StandardCharsets.UTF_8));
      }
      int number = numbers.getOrDefault(stream, 0);
      batch.put(AkkaKey.encodeRecordKey(number, record.sequence()), AkkaEnvelope.encode(record));
      batch.put(AkkaKey.encodeRecordKey(number, 0), Longs.toByteArray(record.sequence()));
      store.write(batch);
    }
    ends.put(stream, new HashChain(stream, record.sequence(), record.link()));
    written++;
  }
}
