package org.alphadelta.api.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.RequestApi;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.journal.AdminEvent;
import org.junit.jupiter.api.Test;

class RequestAuditTest {
  private static final Call.Caller ALICE = new Call.Caller("alice", "m2", false);
  private static final Answer REFUSED = Problem.of(Status.CONFLICT, "no", "private", "").answer();
  private final List<AdminEvent> events = new ArrayList<>();
  private final List<Integer> eventsWhenHandled = new ArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private boolean isWritable = true;
  private Call.Caller caller = ALICE;
  private final RequestAudit audit =
      new RequestAudit(
          more -> {
            events.addAll(more);
            return CompletableFuture.completedFuture(isWritable);
          },
          nanos::get);

  private Status post(String id, String body, Supplier<Answer> answer) {
    HttpOperation route =
        HttpOperation.post(
                "/any",
                "",
                HttpOperation.Body.NONE,
                call -> {
                  eventsWhenHandled.add(events.size());
                  return answer.get();
                })
            .named(id)
            .accepting(RequestApi.TransferRequestJson.class);
    Call call =
        new Call(
            "POST",
            List.of(),
            Map.of(),
            Map.of(),
            "",
            Bytes.utf8(body),
            Optional.empty(),
            true,
            Optional.of(caller));
    return audit.around(List.of(route)).getFirst().handler().handle(call).status();
  }

  private Answer newId() {
    return Answer.accepted(Map.of("id", Sha256.plain(Bytes.utf8("n" + events.size()))));
  }

  private AdminEvent.AdminOutcome last() {
    return (AdminEvent.AdminOutcome) events.getLast();
  }

  @Test
  void journalsANewRouteBeforeItActsAndOnlyItsPublicArguments() {
    String body =
        "{'chain':'alpha','amount':'5','memo':'private','name':'private'}".replace('\'', '"');
    post("newRoute", body, () -> REFUSED);
    var request =
        new AdminEvent.AdminRequested("alice", "m2", "new-route", "chain alpha", Optional.empty());
    assertThat(events).containsExactly(request, request.ended("no"));
    assertThat(eventsWhenHandled).containsExactly(1);
    post("newRoute", body, this::newId);
    assertThat(last().detail()).isEqualTo("chain alpha, amount 5");
  }

  @Test
  void aTimeoutIsNoRefusal() {
    assertThatThrownBy(
            () ->
                post(
                    "vote",
                    "",
                    () -> {
                      throw new CompletionException(new TimeoutException());
                    }))
        .isInstanceOf(CompletionException.class);
    assertThat(last().outcome()).isEqualTo(AdminEvent.UNKNOWN);
  }

  @Test
  void withoutAJournalOnlyUrgentRequestsAreHandled() {
    isWritable = false;
    for (int i = 0; i < 4; i++) {
      assertThat(post("vote", "", this::newId)).isEqualTo(Status.UNAVAILABLE);
    }
    assertThat(eventsWhenHandled).isEmpty();
    assertThat(post(AccessRoutes.REVOKE, "", this::newId)).isEqualTo(Status.ACCEPTED);
  }

  @Test
  void aReadOnlyTokenChangesNothing() {
    caller = new Call.Caller("monitor", "", true);
    assertThat(post(LogRoutes.SET, "", this::newId)).isEqualTo(Status.FORBIDDEN);
    assertThat(eventsWhenHandled).isEmpty();
    assertThat(last().outcome()).isEqualTo("read-only-token");
  }

  @Test
  void countsAPollUntilItsAnswerChanges() {
    for (int i = 0; i < 200; i++) {
      assertThat(post("vote", "", () -> REFUSED)).isEqualTo(Status.CONFLICT);
    }
    post("vote", "", this::newId);
    assertThat(events).hasSize(6);
    assertThat(last().skipped()).isEqualTo(198);
  }

  @Test
  void limitsRefusalsButNeitherPaymentsNorOtherOperations() {
    for (int i = 0; i < 200; i++) {
      post("vote", "n" + i, () -> REFUSED);
      assertThat(post("transfer", "", this::newId)).isEqualTo(Status.ACCEPTED);
    }
    assertThat(events).hasSize(2 * (200 + RequestAudit.BURST));
    assertThat(post("vote", "", this::newId)).isEqualTo(Status.TOO_MANY_REQUESTS);
    nanos.addAndGet(RequestAudit.INTERVAL.toNanos());
    assertThat(post("vote", "", this::newId)).isEqualTo(Status.ACCEPTED);
  }
}
