package org.alphadelta.journal.inspect.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;

/** A journal in which a validator misses heights. Both chains make a block every second. */
public final class BadNight {
  /** 2026-01-31T00:00Z. */
  public static final long MIDNIGHT = 1_769_817_600_000L;

  private final List<JournalRecord> records = new ArrayList<>();
  private HashChain end = HashChain.start(Streams.NODE);

  private int own = 1;

  /** Returns the journal of a validator that has just started. */
  public static BadNight ofValidator(int number) {
    BadNight night = new BadNight();
    night.own = number;
    return night
        .at(-number, new NodeEvent.JournalBegan(List.of()))
        .starts(0, "1")
        .at(
            0,
            new NodeEvent.SignStateCreated(
                Histories.PAIR.chain(ChainKind.ALPHA), validator(number)));
  }

  static BadNight ofObserver() {
    return new BadNight().at(0, new NodeEvent.JournalBegan(List.of())).starts(0, "1");
  }

  /** Returns two incidents, a stall, a restore, and another validator's absence. */
  public static List<JournalRecord> sample(String detail) {
    return new BadNight()
        .at(0, new NodeEvent.JournalBegan(List.of()))
        .starts(0, "1")
        .at(3_600, new NodeEvent.NodeStopped(0, "told to stop"))
        .starts(7_200, "1")
        .missed(ChainKind.ALPHA, 3_601, 7_200)
        .missed(ChainKind.DELTA, 3_601, 7_200)
        .missed(ChainKind.ALPHA, 7_201, 7_230)
        .condition("signer-away", 12_000, 12_600, detail)
        .missed(ChainKind.ALPHA, 12_001, 12_600)
        .absent(15_000, 18_000)
        .condition("chain-stalled", 20_000, 20_900)
        .at(
            28_000,
            new HomeEvent.Restored(millis(27_990), "nightly", millis(25_000), List.of(), List.of()))
        .starts(28_000, "1")
        .records();
  }

  static long millis(long second) {
    return MIDNIGHT + 1_000 * second;
  }

  public List<JournalRecord> records() {
    return records;
  }

  BadNight at(long second, NodeEvent event) {
    HashLinked<NodeEvent> next = end.buildNextRecord(event, Histories.CODECS, millis(second));
    records.add(next.record());
    end = end.withRecord(next);
    return this;
  }

  BadNight starts(long second, String version) {
    return at(
        second,
        new NodeEvent.NodeStarted("b", version, Histories.CHAIN, "unknown", List.of(), List.of()));
  }

  public BadNight condition(String code, long from, long until) {
    return condition(code, from, until, "why");
  }

  BadNight stallsAtHeight(long second, long height) {
    return at(
        second,
        new NodeEvent.ConditionStarted(
            "chain-stalled", "alpha g0", millis(second), "why", List.of(), Optional.of(height), 0));
  }

  BadNight stall(long from, long until, int... missing) {
    return condition("chain-stalled", from, until, "why", missing);
  }

  BadNight condition(String code, long from, long until, String sentence, int... named) {
    return at(
            from,
            new NodeEvent.ConditionStarted(
                code,
                "alpha g0",
                millis(from),
                sentence,
                IntStream.of(named).mapToObj(number -> validator(number).firstKey()).toList(),
                Optional.empty(),
                0))
        .at(
            until,
            new NodeEvent.ConditionEnded(code, "alpha g0", Optional.of(1_000 * (until - from))));
  }

  public BadNight missed(ChainKind chain, long first, long last) {
    return missed(chain, first, last, Optional.empty());
  }

  /** Only old journals have a {@code guess}. */
  public BadNight missed(ChainKind chain, long first, long last, Optional<String> guess) {
    return at(
        last + 30,
        new DutyEvent.HeightsMissed(
            Histories.PAIR.chain(chain),
            validator(own),
            first,
            last,
            last - first + 1,
            millis(first),
            millis(last),
            guess,
            Optional.empty()));
  }

  /** The node finds proof that another validator has signed twice. */
  public BadNight findsEvidence(long second, int offender) {
    return condition("evidence-found", second, second + 1, "why", offender);
  }

  public BadNight absent(long first, long last) {
    return at(
        last,
        new DutyEvent.ValidatorAbsent(
            Histories.PAIR.chain(ChainKind.ALPHA),
            validator(2),
            first,
            last,
            last - first + 1,
            millis(first),
            millis(last)));
  }

  static ValidatorId validator(int number) {
    return new ValidatorId(Histories.attestation(number).attestation().governor());
  }
}
