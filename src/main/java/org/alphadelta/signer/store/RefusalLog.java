package org.alphadelta.signer.store;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.storage.disk.DiskFailure;

/**
 * Writes refusals to the {@link SignerLog} at a limited rate. A new refusal is written at once. Its
 * repeats are counted, and written as one line at the end of the period. Each code has its own
 * allowance, so a flood of one kind hides no other. Thread-safe.
 */
public final class RefusalLog {
  static final Duration PERIOD = Duration.ofMinutes(10);

  /** The most texts of one code in a period. Further ones are only counted. */
  static final int MAX_TEXTS = 16;

  private static final String OTHERS =
      "Further refusals with this code, whose texts were not kept.";

  private final SignerLog log;
  private final MonotonicClock clock;

  /** The unwritten repeats, by code and text. The signer chooses the codes, so they are few. */
  private final Map<String, Map<String, Long>> repeats = new LinkedHashMap<>();

  private long beganMillis;

  public RefusalLog(SignerHome home, MonotonicClock clock) {
    this.log = new SignerLog(home);
    this.clock = clock;
    this.beganMillis = clock.millis();
  }

  public synchronized void add(Rejection refusal) {
    flushIfDue();
    Map<String, Long> texts =
        repeats.computeIfAbsent(refusal.code(), code -> new LinkedHashMap<>());
    String said = SignerLog.sanitize(refusal.message());
    String text = texts.size() < MAX_TEXTS || texts.containsKey(said) ? said : OTHERS;
    if (texts.merge(text, 0L, (earlier, none) -> earlier + 1) == 0) {
      if (!refusal.code().equals(SignerMessage.Refused.NEEDS_APPROVAL)) {
        LogCode.SIGNER_REQUEST_REFUSED.log("{}: {}", refusal.code(), text);
      }
      write(refusal.code(), text, 1);
    }
  }

  public synchronized void flushIfDue() {
    if (clock.millis() - beganMillis >= PERIOD.toMillis()) {
      flush();
    }
  }

  /** Writes the counts, and begins a new period. */
  public synchronized void flush() {
    repeats.values().forEach(texts -> texts.values().removeIf(count -> count == 0));
    repeats.forEach((code, texts) -> texts.forEach((text, count) -> write(code, text, count)));
    repeats.clear();
    beganMillis = clock.millis();
  }

  private void write(String code, String text, long count) {
    try {
      log.appendRefusal(code, text, count);
    } catch (DiskFailure failure) {
      // A refusal that cannot be recorded is no reason to stop signing blocks.
      LogCode.SIGNER_REQUEST_REFUSED.log(
          "cannot record the refusal {}: {}", code, failure.getMessage());
    }
  }
}
