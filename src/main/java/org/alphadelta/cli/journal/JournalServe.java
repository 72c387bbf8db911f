package org.alphadelta.cli.journal;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.MergedTimeline;
import org.alphadelta.journal.inspect.read.MergedTimeline.Copy;
import org.alphadelta.journal.inspect.read.MergedTimeline.Line;
import org.alphadelta.node.api.JournalServer;
import org.alphadelta.node.api.http.BindFailure;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.api.journal.MergedRoutes;
import org.alphadelta.node.api.journal.ServedJournal;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.forensics.FollowedJournal;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.operator.forensics.JournalSource;
import org.alphadelta.operator.forensics.OpenedJournal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn journal serve}: shows a journal in the web console, without a node. */
@Command(
    name = "serve",
    description =
        "Show a journal in the web console, also that of a stopped or broken node. Listens on "
            + "127.0.0.1 until you press Ctrl-C, and changes no file. Several journals are also shown as one timeline.",
    footer = {
      "  adn journal serve --home node1",
      "  adn journal serve --file node1.jsonl --file node2.jsonl --port 4190"
    })
final class JournalServe extends AdnCommand {
  private static final int MAX_PORT = 65_535;

  /** The memory for the merged list. Each journal has an equal share, so none displaces another. */
  private static final long MERGED_BYTES = 64 << 20;

  /** The audits have memory of their own, so that admin requests displace no other event. */
  private static final long MERGED_AUDIT_BYTES = 8 << 20;

  @Mixin private final JournalSources sources = new JournalSources();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Port to listen on (default: any free port).")
  private int port;

  @Override
  protected int run() throws IOException {
    if (port > MAX_PORT) {
      throw OperatorError.usage("--port must be at most " + MAX_PORT + ".");
    }
    try (HttpServer server = JournalServer.bind(openJournalsAndBuildRoutes(), port)) {
      String url = "http://" + server + "/#/journal";
      print("Open " + url + " in a browser. Press Ctrl-C to stop.", Map.of("url", url));
      Thread.currentThread().join();
    } catch (BindFailure e) {
      throw OperatorError.usage(
          "Cannot listen on port " + port + ". Give another --port, or leave the option out.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return ExitCode.DONE;
  }

  private MergedRoutes openJournalsAndBuildRoutes() {
    List<JournalSource> given = sources.list(context());
    List<String> problems = new ArrayList<>();
    List<FollowedJournal> journals = new ArrayList<>();
    Map<String, ServedJournal> served = new LinkedHashMap<>();
    for (JournalSource source : given) {
      FollowedJournal journal =
          new FollowedJournal(
              new JournalSource(source.name(), source.home(), () -> open(source)),
              context().codecs(),
              given.size() == 1,
              problems::add);
      journals.add(journal);
      journal.open();
      journal
          .tryRead(
              () ->
                  new OpenedJournal(
                      journal.journal().orElseThrow(),
                      source.home().map(HomeFiles::requireHome),
                      context()))
          .ifPresent(opened -> served.put(source.name(), opened));
    }
    List<Line> lines = given.size() == 1 ? List.of() : mergeNewestEvents(journals, problems);
    int exitCode = journals.stream().mapToInt(FollowedJournal::reportProblems).max().orElseThrow();
    if (served.isEmpty()) {
      throw new OperatorError(exitCode, problems);
    }
    problems.forEach(this::printNote);
    return new MergedRoutes(
        served,
        given.stream().map(JournalSource::name).filter(name -> !served.containsKey(name)).toList(),
        lines,
        journals.stream().map(FollowedJournal::validatorNames).toList(),
        problems);
  }

  /** Merges the newest events of each journal. */
  private List<Line> mergeNewestEvents(List<FollowedJournal> journals, List<String> problems) {
    List<Iterator<Copy>> feeds = new ArrayList<>();
    for (FollowedJournal journal : journals) {
      Newest others = new Newest(MERGED_BYTES / journals.size());
      Newest audit = new Newest(MERGED_AUDIT_BYTES / journals.size());
      Iterator<Copy> copies =
          journal.read(
              stream -> true,
              (records, origin, streams) -> Maps.toMap(streams, stream -> 0L),
              progress());
      for (long place = 0; copies.hasNext(); place++) {
        Copy copy = copies.next();
        (Streams.isAudit(copy.item().at().stream()) ? audit : others)
            .addEvictingOldest(place, copy);
      }
      long dropped = others.dropped + audit.dropped;
      if (dropped > 0) {
        problems.add(
            journal.name()
                + ": its oldest "
                + dropped
                + (others.dropped == 0 ? " audit" : "")
                + " events are not merged. Select it as the origin to see them.");
      }
      SortedMap<Long, Copy> kept = new TreeMap<>(others.copies);
      kept.putAll(audit.copies);
      feeds.add(kept.values().iterator());
    }
    progress().erase();
    return MergedTimeline.mergeAll(feeds);
  }

  /** Keeps the newest copies that fit into a number of bytes, by their place in the journal. */
  private static final class Newest {
    private final SortedMap<Long, Copy> copies = new TreeMap<>();
    private long freeBytes;
    private long dropped;

    private Newest(long maxBytes) {
      this.freeBytes = maxBytes;
    }

    private void addEvictingOldest(long place, Copy copy) {
      copies.put(place, copy);
      freeBytes -= copy.estimatedBytes();
      while (freeBytes < 0) {
        freeBytes += copies.sequencedValues().removeFirst().estimatedBytes();
        dropped++;
      }
    }
  }

  private Journal open(JournalSource source) throws IOException {
    Journal journal = source.opener().open();
    if (journal.running() && journal.lacking().isEmpty()) {
      printNote(source.name() + " is running. Later events appear only in its own console.");
    }
    return journal;
  }
}
