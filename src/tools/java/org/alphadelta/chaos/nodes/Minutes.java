package org.alphadelta.chaos.nodes;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;

/** The governance transactions of an Alpha chain up to a height, read without the node's rules. */
record Minutes(List<Item<Payload>> all) {
  record Item<P>(long height, Transaction transaction, P payload) {
    PublicKey sender() {
      return transaction.sender();
    }
  }

  static Minutes of(ObservedChain alpha, long last) {
    return new Minutes(
        LongStream.rangeClosed(1, last)
            .mapToObj(alpha::block)
            .flatMap(Optional::stream)
            .map(CommittedBlock::block)
            .flatMap(
                block ->
                    block.transactions().stream()
                        .filter(one -> !one.isTransfer())
                        .map(SignedTransaction::transaction)
                        .map(one -> new Item<>(block.height(), one, one.payload())))
            .toList());
  }

  <P> Stream<Item<P>> only(Class<P> kind) {
    return all.stream()
        .filter(one -> kind.isInstance(one.payload()))
        .map(one -> new Item<>(one.height(), one.transaction(), kind.cast(one.payload())));
  }

  Map<Hash, Item<Payload.SubmitProposal>> proposals() {
    return Maps.uniqueIndex(
        only(Payload.SubmitProposal.class).toList(),
        one ->
            one.payload()
                .terms()
                .id(one.transaction().chain(), one.sender(), one.transaction().sequence()));
  }

  Map<Hash, Item<Payload.ProposeChange>> changes() {
    return Maps.uniqueIndex(
        only(Payload.ProposeChange.class).toList(),
        one ->
            one.payload()
                .change()
                .id(one.transaction().chain(), one.sender(), one.transaction().sequence()));
  }

  /** Returns the last ballot of each voter on a proposal or a change. */
  Map<PublicKey, Ballot> ballots(Hash id) {
    Map<PublicKey, Ballot> last = new TreeMap<>();
    for (Item<Payload> one : all) {
      if (one.payload() instanceof Payload.CastVote vote && vote.proposal().equals(id)) {
        last.put(one.sender(), vote.ballot());
      } else if (one.payload() instanceof Payload.VoteOnChange vote && vote.change().equals(id)) {
        last.put(one.sender(), vote.ballot());
      }
    }
    return last;
  }

  Set<PublicKey> voters(Hash id, Ballot ballot) {
    return Maps.filterValues(ballots(id), ballot::equals).keySet();
  }

  Set<PublicKey> senders(Predicate<Payload> test) {
    return new TreeSet<>(
        all.stream().filter(one -> test.test(one.payload())).map(Item::sender).toList());
  }

  /** Returns the validators that have reported their readiness, with whichever hashes. */
  Set<PublicKey> reporters(Hash id) {
    return senders(
        one -> one instanceof Payload.AttestReadiness ready && ready.proposal().equals(id));
  }
}
