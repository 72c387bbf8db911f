package org.alphadelta.storage.signing;

import com.google.common.base.Splitter;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;

/**
 * Says on which chains the owner of a signing state knows all that a validator has signed
 * (docs/design.md#recovery). Without any lines, it knows nothing. The lines are:
 *
 * <ul>
 *   <li>{@code validator ID} comes first. The lines count for no other validator.
 *   <li>{@code recovered CHAIN TIME DATE}: only chains of later generations can be unsigned, and
 *       only if their upgrade activated at or after {@link Recovery#sinceMillis}. Signing is
 *       disabled on the others.
 *   <li>{@code started HASH}: the chain with this genesis has had a signing state.
 *   <li>{@code suspended}: no node may start until the line is removed.
 * </ul>
 */
public record SigningHistory(ValidatorId validator, List<String> lines) {
  private static final String RECOVERED = "recovered ";
  private static final String SUSPENDED = "suspended";

  public SigningHistory {
    lines = lines.contains(firstLine(validator)) ? List.copyOf(lines) : List.of();
  }

  public static SigningHistory neverSigned(ValidatorId validator) {
    return new SigningHistory(validator, List.of(firstLine(validator)));
  }

  /** A validator that has stopped for a relaunch must not sign on the chains of a late upgrade. */
  public static SignRecord initialRecord(ChainId chain, ValidatorId validator, boolean isStopped) {
    SignRecord fresh = SignRecord.initial(chain, validator);
    return isStopped ? fresh.withLastSignableHeight(0) : fresh;
  }

  /**
   * Raises the watermarks of a recovery. Nobody has said how far the validator got on its earlier
   * chains, so it may never sign there again. Signing is disabled on later chains, even if they
   * have a state, unless their upgrade came after the recovery. A stub that a remote signer has
   * left counts as a lost state.
   *
   * @param store receives each raised record
   * @return the history that holds once those records are stored
   */
  public static SigningHistory recover(
      ValidatorId validator,
      Recovery recovery,
      Collection<SignRecord> records,
      boolean isStopped,
      Consumer<SignRecord> store) {
    ChainId newest = recovery.newestChain();
    Map<ChainId, SignRecord> states = new LinkedHashMap<>();
    records.forEach(record -> states.put(record.chain(), record));
    Map<ChainId, Position> all = new LinkedHashMap<>(recovery.watermarks());
    states.keySet().stream()
        .filter(chain -> !chain.isLaterThan(newest))
        .forEach(chain -> all.putIfAbsent(chain, Position.SIGNING_DISABLED));
    all.forEach(
        (chain, to) ->
            raiseWatermark(
                    states.getOrDefault(chain, initialRecord(chain, validator, isStopped)), to)
                .ifPresent(store));
    String recovered =
        RECOVERED
            + newest.canonical().hex()
            + " "
            + recovery.sinceMillis()
            + " "
            + Instant.now().toEpochMilli();
    return new SigningHistory(
        validator,
        Stream.concat(
                Stream.of(firstLine(validator), recovered),
                all.keySet().stream().map(SigningHistory::startedLine))
            .toList());
  }

  /** Returns empty if the record is at a later height already. */
  public static Optional<SignRecord> raiseWatermark(SignRecord before, Position to) {
    if (before.isRemoteSignerStub()) {
      return Optional.of(
          new SignRecord(
              before.chain(), before.validator(), to, Optional.empty(), 0, before.lastHeight()));
    }
    if (to.compareTo(before.watermark()) > 0) {
      return Optional.of(before.withRaisedWatermark(to));
    }
    return to.height() == before.watermark().height()
        ? Optional.of(before.withoutLastMessageIfInMemory())
        : Optional.empty();
  }

  public boolean knowsAllSignatures() {
    return !lines.isEmpty() && !lines.contains(SUSPENDED);
  }

  /** Returns whether a chain has had a signing state. */
  public boolean hasStarted(ChainId chain) {
    return lines.contains(startedLine(chain));
  }

  /**
   * Returns whether a chain still has its signing state, or the validator cannot have signed there.
   *
   * @param verified the certificates that show when an upgrade activated
   * @param mayBeSoleMember tests whether this validator may be a whole committee
   */
  public boolean canSignOn(
      ChainId chain,
      boolean hasState,
      List<UpgradeCertificate> verified,
      Predicate<Committee> mayBeSoleMember) {
    if (lines.isEmpty() || hasStarted(chain)) {
      return hasState && !lines.isEmpty();
    }
    return lastRecovery().stream()
        .allMatch(
            last ->
                chain.isLaterThan(last.chain())
                    && last.precedesUpgradeTo(chain, verified, mayBeSoleMember));
  }

  public SigningHistory withStarted(ChainId chain) {
    return withLine(startedLine(chain));
  }

  public SigningHistory withSuspension() {
    return withLine(SUSPENDED);
  }

  public SigningHistory withoutSuspension() {
    return new SigningHistory(
        validator, lines.stream().filter(line -> !line.equals(SUSPENDED)).toList());
  }

  private SigningHistory withLine(String line) {
    return new SigningHistory(
        validator, Stream.concat(lines.stream(), Stream.of(line)).distinct().toList());
  }

  /** Returns whether the validator is known to have had a signing state. */
  public boolean hasHadSignState() {
    return lines.size() > 1;
  }

  /** Returns whether the last recovery was on later chains than this one. */
  public boolean wasRecoveredOnLaterChain(ChainId chain) {
    return lastRecovery().filter(last -> last.chain().isLaterThan(chain)).isPresent();
  }

  /**
   * Returns {@link Recovery#sinceMillis} of the last recovery, or 0 if it has disabled no later
   * chains.
   */
  public long recoveryCutoffMillis() {
    return lastRecovery().map(Recovered::sinceMillis).orElse(0L);
  }

  /** Returns the date of the last recovery, or 0 if there was none or its line has no date. */
  public long recoveredMillis() {
    return lastRecovery().map(Recovered::atMillis).orElse(0L);
  }

  private Optional<Recovered> lastRecovery() {
    return lines.stream()
        .filter(line -> line.startsWith(RECOVERED))
        .findFirst()
        .map(Recovered::parse);
  }

  static String startedLine(ChainId chain) {
    return "started " + chain.genesis().hex();
  }

  private static String firstLine(ValidatorId validator) {
    return "validator " + validator.hex();
  }

  /** The line {@code recovered}. */
  private record Recovered(ChainId chain, long sinceMillis, long atMillis) {
    static Recovered parse(String line) {
      List<String> words = Splitter.on(' ').splitToList(line);
      return new Recovered(
          ChainId.CODEC.decode(Bytes.ofHex(words.get(1))).orThrow(),
          Digits.toLong(words.get(2)),
          words.size() > 3 ? Digits.toLong(words.get(3)) : 0);
    }

    /**
     * Returns whether the recovery came before the upgrade that has created a later chain. An
     * activation block that only this validator has signed proves nothing: a hostile node can hide
     * the first one, and lead the validator to make it again.
     */
    boolean precedesUpgradeTo(
        ChainId later, List<UpgradeCertificate> verified, Predicate<Committee> isOwn) {
      return sinceMillis == 0
          || verified.stream()
              .filter(
                  one ->
                      UpgradeCertificates.successor(one.terms()).chain(later.kind()).equals(later))
              .map(one -> isOwn.test(one.committee()) ? 0 : one.activation().timeMillis())
              .min(Long::compare)
              .filter(activated -> activated >= sinceMillis)
              .isPresent();
    }
  }
}
