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
 * Tracks the parameter files (the inputs from which a genesis is generated) that must be fetched
 * from peers. A file may reference a set of accounts by root hash. The actors that requested the
 * file are notified once both the file and its accounts are stored.
 */
final class ParameterFetches {
  /**
   * The maximum number of files fetched at once. Further requests are dropped and must be repeated.
   */
  static final int MAX_WANTED = 64;

  /**
   * If nobody has requested a parameter file for this many timer ticks, its fetch may be dropped to
   * make room for another. The proposal that named the file has presumably ended.
   */
  static final int FORGOTTEN_TICKS = 120;

  /** The maximum number of actors that can wait for the same parameter file. */
  private static final int MAX_REQUESTERS = 8;

  private final ParameterStore files;
  private final KeptParameters kept;
  private final StateFiles state;
  private final ActorRef<StateFetcher.Command> fetcher;
  private final ActorRef<StateFetcher.Fetched> self;
  private final Map<Cid, Set<ActorRef<GenesisStore.Stored>>> wanted = new LinkedHashMap<>();

  /** The timer tick at which each parameter file was last requested. */
  private final Map<Cid, Long> asked = new LinkedHashMap<>();

  private long ticks;

  /**
   * Creates a tracker of the parameter files to fetch.
   *
   * @param fetcher downloads the accounts that a parameter file references
   * @param self is notified when such a download ends, and must then call {@link #requests}
   */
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

  /**
   * Notifies the requester immediately if the file is stored. Otherwise returns the requests to
   * send to peers.
   */
  List<GenesisMessage.ParametersRequest> fetch(Cid cid, ActorRef<GenesisStore.Stored> requester) {
    boolean known = wanted.containsKey(cid);
    if (!known && wanted.size() >= MAX_WANTED) {
      asked.values().removeIf(last -> ticks - last >= FORGOTTEN_TICKS);
      wanted.keySet().retainAll(asked.keySet());
      if (wanted.size() >= MAX_WANTED) {
        return List.of(); // the requester will repeat its request
      }
    }
    asked.put(cid, ticks);
    Set<ActorRef<GenesisStore.Stored>> requesters =
        wanted.computeIfAbsent(cid, key -> new LinkedHashSet<>());
    if (requesters.size() < MAX_REQUESTERS) {
      requesters.add(requester);
    }
    return isStored(cid) || known ? List.of() : List.of(new GenesisMessage.ParametersRequest(cid));
  }

  /** Advances time by one tick and returns the requests to repeat. */
  List<GenesisMessage.ParametersRequest> tick() {
    ticks++;
    return Stream.concat(
            requests().stream(),
            kept.nextLost().stream().map(GenesisMessage.ParametersRequest::new))
        .distinct()
        .toList();
  }

  /** Registers the files that were stored before this process started, with their sizes. */
  void keep(Map<Cid, Long> pinned) {
    pinned.forEach(kept::keep);
  }

  /** Returns a request for each missing file. */
  List<GenesisMessage.ParametersRequest> requests() {
    return List.copyOf(wanted.keySet()).stream()
        .filter(cid -> !isStored(cid))
        .map(GenesisMessage.ParametersRequest::new)
        .toList();
  }

  /** Stores a requested file. Returns false if the content does not match its content id. */
  boolean take(GenesisMessage.ParametersResponse answer) {
    if (answer.content().isEmpty()
        || !(wanted.containsKey(answer.cid()) || kept.isLost(answer.cid()))) {
      return true; // the response is late, or the peer does not have the file
    }
    boolean right = answer.cid().names(answer.content());
    if (right && wanted.containsKey(answer.cid())) {
      store(answer.content());
    } else if (right) {
      kept.keep(files.write(answer.content()), answer.content().length());
    }
    return right;
  }

  /**
   * Stores a parameter file that the operator supplied. Returns its hash, or a refusal if the file
   * is too large.
   */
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

  /**
   * Returns whether a parameter file is on disk. If it is, but the accounts that it references are
   * not, starts downloading those accounts. If the file and its accounts are both on disk, notifies
   * the actors that requested the file.
   */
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
              requesters ->
                  requesters.forEach(
                      to -> to.tell(new GenesisStore.Stored(cid, content.length()))));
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
