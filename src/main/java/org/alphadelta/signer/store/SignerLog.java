package org.alphadelta.signer.store;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Digits;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileStatus;

/**
 * The signer's record of approvals and refusals, as lines of text in {@code log/}.
 *
 * <p>Each line of {@code approvals} goes back to a command of the operator. That file is synced and
 * never shortened. A node can cause any number of refusals, so they have two files of limited size,
 * of which the older is replaced.
 */
public record SignerLog(SignerHome home) {
  /** The size in bytes at which a new file of refusals begins. */
  static final int MAX_REFUSAL_BYTES = 4 << 20;

  private static final int MAX_TEXT_LENGTH = 1_000;

  /**
   * Matches the end of a line, so that an entry that a crash has cut short does not hide the next.
   */
  private static final Pattern LINE =
      Pattern.compile("@(\\d{1,15})\t([A-Z]+)\t(\\d{1,18})\t([^\t]*)\t([^\t]*)$");

  /** What has happened to a request or an approval. */
  public enum Event {
    APPROVED,
    DISMISSED,
    WITHDRAWN,
    EXPIRED,
    /** The signer has acted on an approval for the first time. */
    USED,
    /** The signer now serves the chains that the approval leads to. */
    FULFILLED,
    /** The proposal of a Yes is proven to have closed without an upgrade of this validator. */
    CLOSED,
    REFUSED
  }

  /**
   * One line of the record.
   *
   * @param count the number of refusals that the line stands for, or 1
   * @param subject the id of the approval, or the code of the refusal
   */
  public record Entry(Instant time, Event event, long count, String subject, String text) {}

  /** Returns all entries, oldest first. */
  public List<Entry> readEntries() throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (String name : List.of("refusals.old", "refusals", "approvals")) {
      if (FileStatus.exists(file(name))) {
        Files.readAllLines(file(name), StandardCharsets.ISO_8859_1)
            .forEach(line -> parse(line).ifPresent(entries::add));
      }
    }
    entries.sort(Comparator.comparing(Entry::time));
    return entries;
  }

  private static Optional<Entry> parse(String line) {
    Matcher found = LINE.matcher(line);
    return found.find()
        ? Stream.of(Event.values())
            .filter(event -> event.name().equals(found.group(2)))
            .findFirst()
            .map(
                event ->
                    new Entry(
                        Instant.ofEpochMilli(Digits.toLong(found.group(1))),
                        event,
                        Digits.toLong(found.group(3)),
                        found.group(4),
                        found.group(5)))
        : Optional.empty();
  }

  public void appendDecision(Event event, Permission permission) {
    if (!home.exists()) {
      return; // A node's home has its journal for that.
    }
    append(
        "approvals",
        formatLine(event, 1, permission.id().hex(), permission.sentence()),
        StandardOpenOption.DSYNC);
    home.disk().syncDirectory(folder());
  }

  /** Appends without a sync. Only one thread may call this at a time. */
  void appendRefusal(String code, String text, long count) {
    if (file("refusals").toFile().length() >= MAX_REFUSAL_BYTES) {
      home.disk().rename(file("refusals"), file("refusals.old"));
    }
    append("refusals", formatLine(Event.REFUSED, count, code, text), StandardOpenOption.WRITE);
  }

  private String formatLine(Event event, long count, String subject, String text) {
    return lenientFormat(
        "@%s\t%s\t%s\t%s\t%s\n",
        home.clock().millis(), event.name(), count, subject, sanitize(text));
  }

  /** A refusal may quote what a node has sent. That must not begin a line or control a terminal. */
  static String sanitize(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)).replaceAll("[^ -~]", "?");
  }

  /** The operating system appends, because the signer and a command may write at the same time. */
  private void append(String name, String line, StandardOpenOption mode) {
    if (!home.disk().exists(folder())) {
      home.disk().mkdirs(folder());
    }
    try {
      Files.writeString(
          file(name), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND, mode);
    } catch (IOException failure) {
      throw new DiskFailure("write", file(name), failure);
    }
  }

  private Path folder() {
    return home.root().resolve("log");
  }

  private Path file(String name) {
    return folder().resolve(name);
  }
}
