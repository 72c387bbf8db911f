package org.alphadelta.chaos.history;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Durations;

/** The logs of all processes of a run, in the order of time and on the history's clock. */
public record MergedLog(List<Line> lines) {
  public static final String FILE = "merged.log";

  /** The name of the log that has the commands, the operations and the rules. */
  public static final String RUNNER = "runner";

  /** The line of the runner's log at which the history's clock reads 0. */
  public static final String CLOCK_STARTED = "run.started The nodes are up, and the clock starts.";

  /** The code of the runner's line at the start of an operation or of the calm period. */
  public static final String PHASE = "run.phase ";

  /** Of a longer log, the newest lines are merged. */
  private static final int MAX_LINES_PER_LOG = 100_000;

  private static final Pattern STAMPED = Pattern.compile("(\\d{4}-\\S+) ([A-Z]+) +(.*)");

  /** A line of the log {@code source}. Its time is negative while the network is being set up. */
  public record Line(long millis, String source, String level, String text) {
    public boolean isWarning() {
      return level.equals("WARN") || level.equals("ERROR");
    }

    @Override
    public String toString() {
      return "%9s %-10s %-5s %s".formatted(Durations.formatExact(millis), source, level, text);
    }
  }

  /** Reads {@code logs/} in a run's directory. Without the runner's log, the result is empty. */
  public static MergedLog readAll(Path run) throws IOException {
    Path logs = run.resolve("logs");
    Path runner = logs.resolve(RUNNER + ".log");
    if (!Files.exists(runner)) {
      return new MergedLog(List.of());
    }
    long zero;
    try (BufferedReader in = open(runner)) {
      zero =
          in.lines()
              .flatMap(text -> parseLine(RUNNER, text, 0).stream())
              .reduce((one, later) -> one.text().equals(CLOCK_STARTED) ? one : later)
              .map(Line::millis)
              .orElse(0L);
    }
    List<Line> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(logs)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".log")).sorted().toList()) {
        lines.addAll(readLines(file, zero));
      }
    }
    return new MergedLog(lines.stream().sorted(Comparator.comparingLong(Line::millis)).toList());
  }

  /** A line without a time, such as the JVM's own, gets the time of the line before it. */
  private static Collection<Line> readLines(Path file, long zero) throws IOException {
    String source = MoreFiles.getNameWithoutExtension(file);
    Queue<Line> lines = EvictingQueue.create(MAX_LINES_PER_LOG);
    long millis;
    try (BufferedReader in = open(file)) {
      millis =
          in.lines()
              .flatMap(text -> parseLine(source, text, zero).stream())
              .findFirst()
              .map(Line::millis)
              .orElse(0L);
    }
    try (BufferedReader in = open(file)) {
      for (String text = in.readLine(); text != null; text = in.readLine()) {
        Line line = parseLine(source, text, zero).orElse(new Line(millis, source, "", text));
        millis = line.millis();
        lines.add(line);
      }
    }
    return lines;
  }

  /** A kill may cut a character in two, on which Files.newBufferedReader would fail. */
  private static BufferedReader open(Path file) throws IOException {
    return new BufferedReader(
        new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8));
  }

  private static Optional<Line> parseLine(String source, String text, long zero) {
    Matcher parts = STAMPED.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      long millis = OffsetDateTime.parse(parts.group(1)).toInstant().toEpochMilli();
      return Optional.of(new Line(millis - zero, source, parts.group(2), parts.group(3)));
    } catch (DateTimeParseException cutShort) {
      return Optional.empty();
    }
  }

  /** Writes {@link #FILE} into a directory, if there are any lines. */
  public void write(Path directory) throws IOException {
    if (!lines.isEmpty()) {
      Files.write(directory.resolve(FILE), Lists.transform(lines, Line::toString));
    }
  }
}
