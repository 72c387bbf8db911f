package org.alphadelta.chaos.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;

/**
 * Reads one history, and collects the abstract states of consensus that it passes through. A state
 * leaves out names, hashes and heights, and keeps what the Tendermint rules depend on: the step,
 * the locks, the polkas, the valid round, restarts, and the rounds since the calm period began.
 */
final class ConsensusStates implements Consumer<Entry> {
  /** Counts and rounds above this are not told apart. */
  private static final int MANY = 3;

  /** Where a run first reached a state. */
  record Place(ChainName chain, long height, int round, long millis) {}

  private record Height(ChainName chain, long number) {}

  private record Polka(int round, Hash value) {}

  /** What has happened at one height. */
  private static final class Progress {
    final Map<Integer, BlockProposal> proposals = new HashMap<>();
    final Map<Polka, Set<PublicKey>> prevoters = new HashMap<>();
    final List<Polka> polkas = new ArrayList<>();
    final Map<String, Polka> locks = new HashMap<>();
    final Map<String, Position> lastSigned = new HashMap<>();
    final Set<String> restarted = new HashSet<>();
    int roundAtCalm;
    int round;
  }

  private final Map<String, Place> reached = new LinkedHashMap<>();
  private final Map<Height, Progress> heights = new HashMap<>();
  private final Map<String, Height> signingAt = new HashMap<>();
  private Roster roster = new Roster(List.of());
  private long members;
  private long millis;
  private boolean calm;

  /** Returns the states in the order in which the run reached them. */
  Map<String, Place> reachedStates() {
    return reached;
  }

  /** Returns the number of heights, on all chains, at which an honest validator has signed. */
  long countHeights() {
    return heights.values().stream().filter(height -> !height.lastSigned.isEmpty()).count();
  }

  @Override
  public void accept(Entry entry) {
    millis = entry.millis();
    Event event = entry.event();
    if (event instanceof Event.MessageSent(long id, Transmission sent)) {
      sent.position().ifPresent(position -> onMessageSent(sent, position));
    } else if (event instanceof Event.NodeStopped stopped) {
      onNodeStopped(stopped);
    } else if (event instanceof Event.CalmStarted) {
      calm = true;
    } else if (event instanceof Event.RunStarted started) {
      roster = started.roster();
      members =
          roster.nodes().stream()
              .filter(Roster.Node::isGenesisValidator)
              .map(Roster.Node::key)
              .distinct()
              .count();
    }
  }

  private void onMessageSent(Transmission sent, Position position) {
    Height height = new Height(sent.chain().orElseThrow(), position.height());
    Progress progress = heights.computeIfAbsent(height, first -> new Progress());
    ConsensusMessage message = sent.consensus().orElseThrow();
    if (message instanceof ConsensusMessage.ProposalMessage m) {
      BlockProposal proposal = m.proposal().proposal();
      progress.proposals.putIfAbsent(proposal.round(), proposal);
      if (isNewOwnHonestSignature(sent.from(), proposal.proposer(), position, progress)) {
        onSigned(sent.from(), height, position, Optional.of(proposal.value()));
      }
    } else if (message instanceof ConsensusMessage.VoteMessage m) {
      Vote vote = m.vote().vote();
      if (vote.type() == VoteType.PREVOTE && vote.value().isPresent()) {
        addPrevote(new Polka(vote.round(), vote.value().get()), vote.validator(), progress);
      }
      if (isNewOwnHonestSignature(sent.from(), vote.validator(), position, progress)) {
        onSigned(sent.from(), height, position, vote.value());
      }
    }
  }

  private void addPrevote(Polka polka, PublicKey voter, Progress progress) {
    Set<PublicKey> voters = progress.prevoters.computeIfAbsent(polka, first -> new HashSet<>());
    if (voters.add(voter) && voters.size() == 2 * members / 3 + 1) {
      progress.polkas.add(polka);
    }
  }

  /** Returns whether an honest node sends a signature of its own for the first time. */
  private boolean isNewOwnHonestSignature(
      String node, PublicKey signer, Position position, Progress progress) {
    return position.compareTo(progress.lastSigned.getOrDefault(node, Position.NONE)) > 0
        && roster.find(node).filter(n -> !n.byzantine() && n.keys().contains(signer)).isPresent();
  }

  private void onSigned(String node, Height height, Position position, Optional<Hash> value) {
    Progress progress = Objects.requireNonNull(heights.get(height));
    int round = position.round();
    progress.lastSigned.put(node, position);
    progress.round = Math.max(progress.round, round);
    progress.roundAtCalm = calm ? progress.roundAtCalm : progress.round;
    signingAt.put(node, height);
    Place place = new Place(height.chain(), height.number(), round, millis);
    recordState(
        place,
        "signs",
        position.step(),
        value.isPresent(),
        Math.min(round, MANY),
        describeLockAndProposal(progress, node, round),
        progress.restarted.contains(node));
    if (position.step() == SigningStep.PRECOMMIT) {
      value.ifPresent(locked -> progress.locks.put(node, new Polka(round, locked)));
      recordState(
          place,
          "locks",
          summarizePolkas(progress.locks.values()),
          summarizePolkas(progress.polkas),
          calm);
    }
    if (calm && position.step() == SigningStep.PREVOTE) {
      recordState(
          place, "recovers", members, round - progress.roundAtCalm, !progress.locks.isEmpty());
    }
  }

  /** Describes the round's proposal as a node sees it: the cases of lines 22 to 32 of the paper. */
  private static String describeLockAndProposal(Progress progress, String node, int round) {
    BlockProposal proposal = progress.proposals.get(round);
    Polka lock = progress.locks.get(node);
    if (proposal == null) {
      return lock == null ? "none" : "locked";
    }
    int validRound = proposal.validRound().orElse(-1);
    boolean missesPolka =
        progress.polkas.stream().anyMatch(p -> p.round() > validRound && p.round() < round);
    String offered = (validRound < 0 ? "fresh" : "again") + (missesPolka ? " despite a polka" : "");
    if (lock == null) {
      return offered;
    }
    boolean same = lock.value().equals(proposal.value());
    return offered + " " + same + " " + Integer.signum(validRound - lock.round());
  }

  /** Returns how many locks or polkas there are, for how many blocks, and from how many rounds. */
  private static List<Long> summarizePolkas(Collection<Polka> all) {
    return Stream.of(
            all.stream(),
            all.stream().map(Polka::value).distinct(),
            all.stream().map(Polka::round).distinct())
        .map(each -> Math.min(each.count(), MANY))
        .toList();
  }

  private void onNodeStopped(Event.NodeStopped stopped) {
    Height height = signingAt.get(stopped.node());
    if (height == null) {
      return;
    }
    Progress progress = Objects.requireNonNull(heights.get(height));
    Position last = progress.lastSigned.getOrDefault(stopped.node(), Position.NONE);
    recordState(
        new Place(height.chain(), height.number(), last.round(), millis),
        "stops",
        stopped.cause(),
        last.step(),
        progress.locks.containsKey(stopped.node()),
        Math.min(progress.locks.size(), 2),
        progress.restarted.add(stopped.node()));
  }

  private void recordState(Place place, Object... parts) {
    reached.putIfAbsent(place.chain() + Arrays.toString(parts), place);
  }
}
