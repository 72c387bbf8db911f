package org.alphadelta.actor.genesis;

import akka.actor.typed.ActorRef;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.store.genesis.ParameterStore;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.Limits;

/**
 * Parameter files that are to be fetched from peers, with the accounts that they name, and who is
 * told when both are here.
 */
final class ParameterFetches {
  /** Parameter files that are fetched at once; further ones have to be asked for again. */
  static final int MAX_WANTED = 64;

  /**
   * After so many ticks a file for which nobody has asked again gives way to another one: the
   * proposal that named it has ended.
   */
  static final int FORGOTTEN_TICKS = 120;

  /** Of each: whoever asks is told. */
  private static final int MAX_ASKERS = 8;

  private final ParameterStore files;
  private final KeptParameters kept;
  private final StateFiles state;
  private final ActorRef<StateFetcher.Command> fetcher;
  private final ActorRef<StateFetcher.Fetched> self;
  private final Map<Cid, Set<ActorRef<GenesisStore.Stored>>> wanted = new LinkedHashMap<>();

  /** When somebody asked for each of them last, in ticks. */
  private final Map<Cid, Long> asked = new LinkedHashMap<>();

  private long ticks;

  /** {@code self} is told when accounts have arrived, and then asks for {@link #requests}. */
  ParameterFetches(
      NodeEnvironment environment,
      ActorRef<StateFetcher.Command> fetcher,
      ActorRef<StateFetcher.Fetched> self) {
    this.files = new ParameterStore(environment.disk(), environment.home());
    this.state = new StateFiles(environment.disk(), environment.home().state());
    this.kept = new KeptParameters(environment.disk(), environment.home());
    this.fetcher = fetcher;
    this.self = self;
  }

  /** Tells the asker at once when the file is here; otherwise returns the requests to send now. */
  List<GenesisMessage.ParametersRequest> fetch(Cid cid, ActorRef<GenesisStore.Stored> asker) {
    boolean known = wanted.containsKey(cid);
    if (!known && wanted.size() >= MAX_WANTED) {
      asked.values().removeIf(last -> ticks - last >= FORGOTTEN_TICKS);
      wanted.keySet().retainAll(asked.keySet());
      if (wanted.size() >= MAX_WANTED) {
        return List.of(); // whoever asks asks again
      }
    }
    asked.put(cid, ticks);
    Set<ActorRef<GenesisStore.Stored>> askers =
        wanted.computeIfAbsent(cid, key -> new LinkedHashSet<>());
    if (askers.size() < MAX_ASKERS) {
      askers.add(asker);
    }
    return isStored(cid) || known ? List.of() : List.of(new GenesisMessage.ParametersRequest(cid));
  }

  /** Time has passed; returns the requests to repeat. */
  List<GenesisMessage.ParametersRequest> tick() {
    ticks++;
    return Stream.concat(
            requests().stream(),
            kept.nextLost().stream().map(GenesisMessage.ParametersRequest::new))
        .distinct()
        .toList();
  }

  /** Files that were here before the process began, with their sizes. */
  void keep(Map<Cid, Long> pinned) {
    pinned.forEach(kept::keep);
  }

  /** A request for each missing file. */
  List<GenesisMessage.ParametersRequest> requests() {
    return List.copyOf(wanted.keySet()).stream()
        .filter(cid -> !isStored(cid))
        .map(GenesisMessage.ParametersRequest::new)
        .toList();
  }

  /** Stores a file that was asked for; false when it is not what its content id names. */
  boolean take(GenesisMessage.ParametersResponse answer) {
    if (answer.content().isEmpty()
        || !(wanted.containsKey(answer.cid()) || kept.isLost(answer.cid()))) {
      return true; // it came too late, or the peer does not have it
    }
    boolean right = answer.cid().names(answer.content());
    if (right && wanted.containsKey(answer.cid())) {
      store(answer.content());
    } else if (right) {
      kept.keep(files.write(answer.content()), answer.content().length());
    }
    return right;
  }

  /** Stores a file of the operator. */
  CommandResult pin(Bytes content) {
    if (content.length() > Limits.PARAMETERS_BYTES) {
      return new CommandResult.Refused(
          "parameters-too-large",
          content.length() + " bytes",
          "at most " + Limits.PARAMETERS_BYTES);
    }
    return new CommandResult.Accepted(store(content).digest());
  }

  private Cid store(Bytes content) {
    Cid cid = files.write(content);
    isStored(cid);
    return cid;
  }

  /** Whether a file is here. If its accounts are, too, who asked for it is told. */
  private boolean isStored(Cid cid) {
    if (!(files.read(cid) instanceof ParameterStore.Found(Bytes content))) {
      return false;
    }
    kept.keep(cid, content.length());
    Optional<StateFetcher.Fetch> missing =
        GenesisParameters.CODEC.decode(content).toOptional().flatMap(this::missing);
    missing.ifPresent(fetcher::tell);
    if (missing.isEmpty()) {
      asked.remove(cid);
      Optional.ofNullable(wanted.remove(cid))
          .ifPresent(
              askers ->
                  askers.forEach(to -> to.tell(new GenesisStore.Stored(cid, content.length()))));
    }
    return true;
  }

  private Optional<StateFetcher.Fetch> missing(GenesisParameters parameters) {
    return parameters
        .stored()
        .filter(named -> !state.has(parameters.network(), named))
        .map(named -> new StateFetcher.Fetch(parameters.network(), named, self));
  }
}
