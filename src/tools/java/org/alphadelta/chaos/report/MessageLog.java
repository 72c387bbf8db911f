package org.alphadelta.chaos.report;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Vote;

/** The proposals, votes and polkas of a run, with what became of each. */
final class MessageLog implements Consumer<Entry> {
  /**
   * Beyond this many messages, the oldest are forgotten. A run ends soon after its first violation.
   */
  private static final int MAX_MESSAGES = 200_000;

  /** A height of one chain. */
  record Place(ChainName chain, long height) {}

  /**
   * What a message says.
   *
   * @param value the block, or empty for nil
   * @param signer the validator that the message names, or empty for a polka
   */
  record Statement(
      Place place, int round, MessageKind kind, Optional<Hash> value, Optional<PublicKey> signer) {}

  /** A statement on one link. */
  record Copy(String from, String to, Statement statement) {

    Place place() {
      return statement.place();
    }
  }

  /** One message. */
  static final class Flight {
    final Copy copy;
    final long sentMillis;
    OptionalLong deliveredMillis = OptionalLong.empty();
    Optional<String> lostTo = Optional.empty();

    private Flight(Copy copy, long sentMillis) {
      this.copy = copy;
      this.sentMillis = sentMillis;
    }
  }

  /** What a rule did to a message. */
  record Tampering(long millis, String rule) {}

  private final LinkedHashMap<Long, Flight> flights = new LinkedHashMap<>();
  private final LinkedHashMap<Copy, Tampering> tamperings = new LinkedHashMap<>();
  private long sent;
  private long lost;

  @Override
  public void accept(Entry entry) {
    Event event = entry.event();
    if (event instanceof Event.MessageSent(long id, Transmission transmission)) {
      sent++;
      toCopy(transmission).ifPresent(copy -> flights.put(id, new Flight(copy, entry.millis())));
    } else if (event instanceof Event.MessageDelivered(Event.MessageSent message)) {
      findFlight(message)
          .filter(flight -> flight.deliveredMillis.isEmpty())
          .ifPresent(flight -> flight.deliveredMillis = OptionalLong.of(entry.millis()));
    } else if (event
        instanceof Event.MessageLost(Event.MessageSent message, Optional<String> rule)) {
      lost++;
      findFlight(message)
          .ifPresent(flight -> flight.lostTo = rule.or(() -> Optional.of("a closed connection")));
    } else if (event instanceof Event.RuleFired fired) {
      Tampering what = new Tampering(entry.millis(), fired.rule());
      fired
          .subject()
          .flatMap(MessageLog::toCopy)
          .ifPresent(copy -> tamperings.putIfAbsent(copy, what));
    }
    if (flights.size() > MAX_MESSAGES) {
      flights.pollFirstEntry();
    }
    if (tamperings.size() > MAX_MESSAGES) {
      tamperings.pollFirstEntry();
    }
  }

  private Optional<Flight> findFlight(Event.MessageSent message) {
    return Optional.ofNullable(flights.get(message.id()));
  }

  private static Optional<Copy> toCopy(Transmission transmission) {
    return transmission
        .consensus()
        .flatMap(message -> toStatement(transmission, message))
        .map(statement -> new Copy(transmission.from(), transmission.to(), statement));
  }

  private static Optional<Statement> toStatement(
      Transmission transmission, ConsensusMessage message) {
    Place place = new Place(transmission.chain().orElseThrow(), message.height());
    int round = transmission.round().orElse(0);
    MessageKind kind = transmission.kind();
    if (message instanceof ConsensusMessage.VoteMessage m) {
      Vote vote = m.vote().vote();
      return Optional.of(
          new Statement(place, round, kind, vote.value(), Optional.of(vote.validator())));
    }
    if (message instanceof ConsensusMessage.ProposalMessage m) {
      BlockProposal proposal = m.proposal().proposal();
      return Optional.of(
          new Statement(
              place, round, kind, Optional.of(proposal.value()), Optional.of(proposal.proposer())));
    }
    return message instanceof ConsensusMessage.PolkaMessage m
        ? Optional.of(
            new Statement(
                place, round, kind, Optional.of(m.certificate().value()), Optional.empty()))
        : Optional.empty();
  }

  /** Returns the messages in the order in which they were sent. */
  Stream<Flight> flights() {
    return flights.values().stream();
  }

  Map<Copy, Tampering> tamperings() {
    return tamperings;
  }

  /** Returns how many messages of any kind were sent. */
  long sentCount() {
    return sent;
  }

  long lostCount() {
    return lost;
  }
}
