package org.alphadelta.node.root;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.core.PublicText;

/**
 * One machine's view of the seat, the exclusive right to sign for a clustered validator.
 *
 * @param machine the name of this machine
 * @param holder the machine that signs; empty if none does
 * @param epoch how often the seat has been taken or released
 * @param takeovers how often this process has taken the seat
 * @param machines the number of running machines
 * @param answerMillis the latency of the last database response
 * @param trouble why the database is not responding, or why no machine may sign
 * @param asynchronous whether failovers are declared synchronous, but commits wait for no standby
 * @param roster the machines and the last signature, at most about a second old
 * @param obstacle why this machine's keys cannot sign, whether or not it holds the seat, or why
 *     this standby cannot replay the journal or use its disk
 * @param forgery a sentence about a row of the database that no machine of the validator wrote
 */
public record SeatStatus(
    String machine,
    Optional<String> holder,
    long epoch,
    long takeovers,
    int machines,
    long answerMillis,
    Optional<PublicText> trouble,
    boolean asynchronous,
    Roster roster,
    Optional<String> obstacle,
    Optional<String> forgery) {
  /** The warning for {@link #asynchronous}. */
  public static final String ASYNCHRONOUS =
      "synchronous-failover is true, but the database's synchronous_standby_names is empty, so a failover may lose signatures";

  /** Returns this status without this machine as the holder. */
  public SeatStatus withSeatLost() {
    Optional<String> other = holder.filter(name -> !name.equals(machine));
    return new SeatStatus(
        machine,
        other,
        epoch,
        takeovers,
        machines,
        answerMillis,
        trouble,
        asynchronous,
        roster,
        obstacle,
        forgery);
  }

  /** On the holder, returns a sentence about the other machines that could not take over. */
  public Optional<String> describeUnreadyStandbys() {
    String all =
        roster.members().stream()
            .filter(one -> isHeldHere() && !one.name().equals(machine) && !one.ready())
            .map(
                one ->
                    "machine "
                        + one.name()
                        + (one.running() ? " is not ready to take over" : " does not respond"))
            .collect(Collectors.joining(", and "));
    return Optional.of(all).filter(any -> !any.isEmpty());
  }

  /**
   * All machines that the database knows, by name.
   *
   * @param signedMillisAgo the age of the validator's last signature on any chain, by the
   *     database's clock; empty if there was none
   * @param takeovers the latest takeovers, newest first
   */
  public record Roster(
      List<Member> members, Optional<Long> signedMillisAgo, List<Takeover> takeovers) {
    /** The roster while the database does not respond. */
    public static final Roster UNKNOWN = new Roster(List.of(), Optional.empty(), List.of());
  }

  /**
   * One machine of the validator.
   *
   * @param whyNotReady what a running machine reports that keeps it from signing
   * @param blocksBehind how far it is behind the signing machine, on the chains that both have
   */
  public record Member(
      String name, boolean running, Optional<String> whyNotReady, long blocksBehind) {
    public boolean ready() {
      return running && whyNotReady.isEmpty();
    }
  }

  /**
   * A machine has taken the seat in order to sign.
   *
   * @param previous the machine that signed before
   * @param timeMillis the Unix time, by the database's clock
   * @param missedHeights the Alpha heights between the last reported vote before and the first vote
   *     after; empty until both are known on one chain
   */
  public record Takeover(
      long epoch,
      String machine,
      Optional<String> previous,
      String reason,
      long timeMillis,
      Optional<Long> missedHeights) {}

  /** Returns whether this machine holds the seat (the right to sign) and can sign. */
  public boolean isHeldHere() {
    return trouble.isEmpty() && holder.filter(machine::equals).isPresent();
  }

  /**
   * Returns whether any of the validator's machines holds the seat (the right to sign) and can
   * sign.
   */
  public boolean hasWorkingHolder() {
    return trouble.isEmpty() && holder.isPresent();
  }

  /** Returns a summary. Its details say how the database has failed. */
  public PublicText sentence() {
    PublicText who =
        holder
            .map(PublicText::vouchFor)
            .map(name -> isHeldHere() ? PublicText.of("this machine, %s", name) : name)
            .orElse(PublicText.of("no machine"));
    return trouble.orElse(PublicText.of("held by %s, epoch %s", who, PublicText.number(epoch)));
  }
}
