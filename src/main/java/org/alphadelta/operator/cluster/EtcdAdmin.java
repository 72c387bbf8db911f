package org.alphadelta.operator.cluster;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.etcd.EtcdClient;
import org.alphadelta.signer.etcd.MemberList;
import org.alphadelta.signer.etcd.MemberStates;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.StateSharing;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The calls with which commands look after etcd. Each goes to one member. */
public final class EtcdAdmin {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(60);

  /** The size of the largest member's database, before and after {@link #freeSpace}. */
  public record Freed(long beforeBytes, long afterBytes, List<String> skipped) {}

  private final EtcdClient client;
  private final List<URI> endpoints;

  EtcdAdmin(EtcdAccess access) {
    this.client = new EtcdClient(access);
    this.endpoints = access.endpoints();
  }

  /** Returns the list of the signers' own etcd. Fails with exit code 13 if that does not work. */
  MemberList requireList(MemberStates found, StateSharing sharing) {
    if (found.list().isPresent()) {
      return found.list().get();
    }
    // An etcd of release 0.5.0 is on record only once it is complete, which it is not during a
    // join.
    if (sharing.findRecordedEtcd().isEmpty()) {
      for (URI endpoint : endpoints) {
        if (answersRead(endpoint.toString())) {
          return client.listMembers(endpoint, PROBE_TIMEOUT);
        }
      }
    }
    throw OperatorError.notReady(
        "etcd has no majority, was founded anew, or cannot be reached from this host. See docs/runbooks/cluster.md#trouble-with-etcd.");
  }

  /** Returns the voters that work, of which there is at least one. */
  List<MemberList.Member> requireWorking(MemberList list) {
    List<MemberList.Member> working = list.voters().stream().filter(this::works).toList();
    if (working.isEmpty()) {
      throw new Register.Unavailable("No member answers at the address that it advertises.");
    }
    return working;
  }

  /** Drops all old values, shrinks the file of each member that works, and allows writes again. */
  public static Freed freeSpace(SignerHome signer) {
    StateSharing sharing = new StateSharing(signer);
    EtcdAdmin admin = new EtcdAdmin(sharing.etcdAccess());
    try {
      MemberList list = admin.requireList(sharing.inspectEtcd(), sharing);
      List<MemberList.Member> working = admin.requireWorking(list);
      long before = admin.readLargestSize(working);
      admin.compact(working.getFirst());
      // A member answers nothing meanwhile, so they take turns.
      working.forEach(one -> admin.change(one, "maintenance/defragment", EtcdClient.request()));
      admin.disarmAlarms(working.getFirst());
      return new Freed(
          before,
          admin.readLargestSize(working),
          list.members().stream()
              .filter(one -> !working.contains(one))
              .map(EtcdAdmin::nameOf)
              .toList());
    } catch (Register.Unavailable failure) {
      throw toOperatorError(failure);
    }
  }

  private long readLargestSize(List<MemberList.Member> members) {
    return members.stream()
        .mapToLong(one -> readStatus(urlOf(one)).path("dbSize").asLong(0))
        .max()
        .orElse(0);
  }

  private void compact(MemberList.Member through) {
    String revision = read(urlOf(through)).at("/header/revision").asString("");
    try {
      change(
          through,
          "kv/compaction",
          EtcdClient.request().put("revision", revision).put("physical", true));
    } catch (Register.Unavailable failure) {
      if (!says(failure, "has been compacted")) {
        throw failure;
      }
    }
  }

  /** An alarm for corruption stays, because free space does not cure that. */
  private void disarmAlarms(MemberList.Member through) {
    JsonNode raised =
        client.call(urlOf(through), "/v3/maintenance/alarm", EtcdClient.request(), CHANGE_TIMEOUT);
    for (JsonNode alarm : raised.path("alarms")) {
      if (alarm.path("alarm").asString("").equals("NOSPACE")) {
        change(
            through,
            "maintenance/alarm",
            EtcdClient.request()
                .put("action", "DEACTIVATE")
                .put("memberID", alarm.path("memberID").asString(""))
                .put("alarm", "NOSPACE"));
      }
    }
  }

  /** Returns whether this very member answers a read that needs a majority. */
  private boolean works(MemberList.Member member) {
    try {
      return !member.clientUrls().isEmpty()
          && read(urlOf(member)).at("/header/member_id").asString("").equals(member.id());
    } catch (Register.Unavailable silent) {
      return false;
    }
  }

  /** Like {@link #works}, for whichever member has this address. */
  boolean answersRead(String endpoint) {
    try {
      return read(URI.create(endpoint)).has("header");
    } catch (Register.Unavailable silent) {
      return false;
    }
  }

  private JsonNode read(URI endpoint) {
    return client.call(
        endpoint, "/v3/kv/range", EtcdClient.request().put("key", new byte[1]), PROBE_TIMEOUT);
  }

  /** Returns how much of the log a member has applied, or empty if it does not answer. */
  Optional<Long> findProgress(MemberList.Member member) {
    try {
      return member.clientUrls().stream()
          .findFirst()
          .map(url -> readStatus(URI.create(url)))
          .filter(status -> status.at("/header/member_id").asString("").equals(member.id()))
          .map(status -> status.path("raftAppliedIndex").asLong(0));
    } catch (Register.Unavailable silent) {
      return Optional.empty();
    }
  }

  private JsonNode readStatus(URI endpoint) {
    return client.call(endpoint, "/v3/maintenance/status", EtcdClient.request(), PROBE_TIMEOUT);
  }

  /** The read makes the member apply all earlier changes first. */
  MemberList list(MemberList.Member through) {
    var unused = read(urlOf(through));
    return client.listMembers(urlOf(through), PROBE_TIMEOUT);
  }

  /** Throws {@link Register.Unavailable} if the change is refused, or its outcome is unknown. */
  void change(MemberList.Member through, String path, ObjectNode request) {
    var unused = client.call(urlOf(through), "/v3/" + path, request, CHANGE_TIMEOUT);
  }

  private static URI urlOf(MemberList.Member member) {
    return URI.create(member.clientUrls().getFirst());
  }

  /** A member that has never started has no name. */
  static String nameOf(MemberList.Member member) {
    return member.name().isEmpty() ? String.join(" ", member.peerUrls()) : member.name();
  }

  static boolean says(Register.Unavailable failure, String words) {
    return String.valueOf(failure.getMessage()).contains(words);
  }

  static OperatorError toOperatorError(Register.Unavailable failure) {
    return OperatorError.notReady(
        "A call to etcd has failed. It is safe to repeat the command. " + failure.getMessage());
  }
}
