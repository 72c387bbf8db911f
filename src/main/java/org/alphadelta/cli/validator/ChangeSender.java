package org.alphadelta.cli.validator;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.api.json.ValidatorApi.ChangeVoteRequestJson;
import org.alphadelta.api.json.ValidatorApi.SubmittedChangeJson;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.cli.client.Deadline;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.ChangeRejections;
import org.alphadelta.governance.ChangeStatus;

/**
 * Asks the local node to sign a validator change or a vote on one, and waits for the chain.
 *
 * @param untilEffective whether to wait for the new committee on both chains, and not only for a
 *     block
 * @param timeout starts the time limit of one wait
 */
public record ChangeSender(
    NodeHttpClient admin,
    ChangeLookup lookup,
    ProgressLine progress,
    boolean untilEffective,
    Supplier<Deadline> timeout) {
  /** A vote's result. It is {@code late} if the change was decided the other way without it. */
  public record Voted(
      Hash transaction, Optional<Long> height, ChangeDetailJson detail, boolean late) {}

  /** Votes Yes or No. {@code force} overrides the node's quorum check. */
  public Voted vote(Hash change, Ballot ballot, boolean force) throws InterruptedException {
    SubmittedChangeJson sent =
        send(
            "/changes/" + change + "/vote",
            Json.write(new ChangeVoteRequestJson(ballot, Optional.of(force))));
    Function<ChangeJson, Optional<Long>> counted =
        now ->
            now.votes().stream()
                .filter(vote -> vote.voter().equals(sent.sender()) && vote.ballot() == ballot)
                .map(vote -> vote.height())
                .findFirst();
    ChangeDetailJson after =
        await(change, now -> counted.apply(now).isPresent() || now.status() != ChangeStatus.OPEN);
    Optional<Long> height = counted.apply(after.change());
    return new Voted(
        sent.transaction(),
        height,
        after,
        height.isEmpty() && after.change().status().isApproved() != (ballot == Ballot.YES));
  }

  /** Sends a request. While another change is about to take effect, it waits and tries again. */
  SubmittedChangeJson send(String path, Bytes body) throws InterruptedException {
    return poll(
        "the scheduled change to take effect",
        "Nothing was sent.",
        () -> {
          try {
            return Optional.of(
                admin.post(
                    ChangeCommand.ADMIN + path,
                    "application/json",
                    body,
                    SubmittedChangeJson.class));
          } catch (OperatorError refused) {
            if (NodeHttpClient.isRefusal(refused, ChangeRejections.CHANGE_SCHEDULED)) {
              return Optional.empty();
            }
            throw refused;
          }
        });
  }

  /**
   * Waits until the chain's record of a change satisfies {@code included}. Fails with exit code 4
   * at the time limit.
   */
  public ChangeDetailJson await(Hash id, Predicate<ChangeJson> included)
      throws InterruptedException {
    String advice = "It may still happen, so check with 'adn proposal show " + id.brief() + "'.";
    ChangeDetailJson detail =
        poll(
            untilEffective ? "the change to take effect" : "a block with the transaction",
            advice,
            () ->
                lookup
                    .find(id)
                    .filter(
                        now ->
                            hasFailed(now)
                                || (untilEffective
                                    ? now.deltaEffectiveHeight().isPresent()
                                    : included.test(now.change()))));
    if (untilEffective && hasFailed(detail)) {
      throw OperatorError.no(
          "Change " + id + " did not take effect. Its status is " + detail.change().status() + ".");
    }
    return detail;
  }

  private static boolean hasFailed(ChangeDetailJson detail) {
    ChangeStatus status = detail.change().status();
    return status != ChangeStatus.OPEN && !status.isApproved();
  }

  private <T> T poll(String awaited, String advice, Supplier<Optional<T>> attempt)
      throws InterruptedException {
    Deadline deadline = timeout.get();
    progress.busy("Waiting for " + awaited);
    Optional<T> result = attempt.get();
    while (result.isEmpty() && deadline.pause()) {
      result = attempt.get();
    }
    progress.erase();
    return result.orElseThrow(() -> deadline.exceeded(awaited, advice));
  }
}
