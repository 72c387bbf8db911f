package org.alphadelta.protocol.consensus.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.protocol.consensus.round.Driver;

/**
 * Chooses whom to ask for the missing block bodies of one height (consensus rule 15). One holder is
 * asked at a time, and the next after a timeout. No holder is asked twice before all have been
 * asked, so f silent holders cost at most f timeouts.
 *
 * <p>If this validator is a holder, another of its machines may have the body. That is asked beside
 * the others, because it may not exist.
 */
final class BodyRequests {
  /** A request to send. {@code timer} numbers its block among the missing blocks of the height. */
  record Request(Hash value, PublicKey holder, int timer) {}

  private static final class Search {
    final Hash value;
    final int timer;
    final SortedSet<PublicKey> holders = new TreeSet<>();
    final SortedSet<PublicKey> asked = new TreeSet<>();
    boolean waiting;
    boolean askedSiblings;

    Search(Hash value, int timer) {
      this.timer = timer;
      this.value = value;
    }
  }

  private final List<Search> searches = new ArrayList<>();
  private int started;

  /** Ends the searches for all other blocks. */
  void retainNeededSearches(Predicate<Hash> needed) {
    searches.removeIf(search -> !needed.test(search.value));
  }

  /** Notes that consensus needs a body. Returns a request unless one is outstanding. */
  Optional<Request> nextRequestIfNonePending(Hash value, List<PublicKey> holders, Driver driver) {
    Search search = findOrStartSearch(value);
    search.holders.addAll(holders);
    driver.setup.self().ifPresent(search.holders::remove);
    if (search.waiting) {
      return Optional.empty();
    }
    if (search.asked.containsAll(search.holders)) {
      search.asked.clear();
    }
    return requestFromNextHolder(search, driver);
  }

  /**
   * Returns true once for each missing body: the validator's other machines are to be asked now.
   */
  boolean markSiblingsAsked(Hash value) {
    Search search = findOrStartSearch(value);
    boolean isFirst = !search.askedSiblings;
    search.askedSiblings = true;
    return isFirst;
  }

  /** Lets the validator's other machines be asked again, in a stalled round. */
  void forgetSiblingsAsked() {
    searches.forEach(search -> search.askedSiblings = false);
  }

  /** Gives up on a request, and returns the request to the next holder if there is one. */
  Optional<Request> onTimeout(int timer, Driver driver) {
    return searches.stream()
        .filter(search -> search.timer == timer)
        .findFirst()
        .flatMap(search -> requestFromNextHolder(search, driver));
  }

  private Search findOrStartSearch(Hash value) {
    for (Search search : searches) {
      if (search.value.equals(value)) {
        return search;
      }
    }
    searches.add(new Search(value, started++));
    return searches.getLast();
  }

  /** Each node has its own order of holders for each block, which spreads the requests. */
  private Optional<Request> requestFromNextHolder(Search search, Driver driver) {
    Bytes self = driver.setup.self().map(PublicKey::bytes).orElse(Bytes.EMPTY);
    Optional<PublicKey> holder =
        search.holders.stream()
            .filter(key -> !search.asked.contains(key))
            .min(
                Comparator.comparing(key -> Sha256.plain(self, search.value.bytes(), key.bytes())));
    holder.ifPresent(search.asked::add);
    search.waiting = holder.isPresent();
    return holder.map(key -> new Request(search.value, key, search.timer));
  }
}
