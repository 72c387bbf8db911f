package org.alphadelta.operator.cluster;

import static org.alphadelta.operator.cluster.EtcdAdmin.nameOf;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.signer.etcd.EtcdClient;
import org.alphadelta.signer.etcd.MemberList;
import org.alphadelta.signer.etcd.MemberList.Member;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.store.StateSharing;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives a host a member of the signers' etcd, in place of a lost one if there are three. The member
 * gets a new id, copies the data as a learner, and gets its vote once it has caught up. So etcd
 * never waits for a member that does not run.
 *
 * <p>Each step follows from etcd's list and the member's folder, so a repeated call continues an
 * interrupted one. Not thread-safe.
 */
public final class EtcdJoin {
  public static final int FULL_SIZE = 3;

  /** etcd refuses a change until all voters have been connected for five seconds. */
  private static final int CHANGE_SECONDS = 30;

  /** A service tries to start its member more often than this. */
  private static final int QUIET_SECONDS = 6;

  private final ClusterHost host;
  private final EtcdSetup.Member own;
  private final Optional<Path> elsewhere;
  private final MemberFolder folder;
  private final StateSharing sharing;
  private final EtcdAdmin admin;

  /** {@code elsewhere} is the folder of a member that will run on a host without a signer. */
  public EtcdJoin(ClusterHost host, EtcdSetup.Member own, Optional<Path> elsewhere) {
    this.host = host;
    this.own = own;
    this.elsewhere = elsewhere;
    this.folder = elsewhere.map(MemberFolder::new).orElseGet(host::memberFolder);
    this.sharing = new StateSharing(host.signer());
    this.admin = new EtcdAdmin(sharing.etcdAccess());
  }

  /**
   * Returns the names of the voters once this member is among them. Fails with exit code 3 if the
   * change would endanger etcd's majority, and with 4 if the member has not caught up in time.
   *
   * @param confirmation receives a warning before anything changes, and throws to cancel
   */
  public List<String> join(int waitSeconds, Consumer<String> confirmation)
      throws IOException, InterruptedException {
    if (elsewhere.isEmpty()) {
      ClusterHost.requireLocal(own);
    }
    try {
      MemberList found = admin.requireList(sharing.followEtcd(), sharing);
      List<Member> working = admin.requireWorking(found);
      Member through = working.getFirst();
      if (working.stream().noneMatch(this::hasOwnAddress)) {
        requireFolderUnused(working);
        if (found.members().stream().noneMatch(this::isOwnLearner)) {
          addLearner(through, choosePredecessors(found, working, confirmation));
        }
        promote(through, awaitLearner(through, waitSeconds));
      }
      List<Member> voters = admin.list(through).voters();
      if (elsewhere.isEmpty()) {
        host.authority()
            .writeEndpoints(voters.stream().flatMap(one -> one.clientUrls().stream()).toList());
      }
      var unused = sharing.followEtcd();
      return voters.stream().map(EtcdAdmin::nameOf).toList();
    } catch (Register.Unavailable failure) {
      throw EtcdAdmin.toOperatorError(failure);
    }
  }

  private boolean hasOwnAddress(Member member) {
    return member.peerUrls().contains(own.peerUrl());
  }

  /** A host name fits every host, so nothing else notices that {@code --out} was forgotten. */
  private void requireFolderUnused(List<Member> working) {
    Optional<EtcdSetup.Member> user =
        folder
            .findMember()
            .filter(
                there ->
                    working.stream().anyMatch(one -> one.peerUrls().contains(there.peerUrl())));
    if (user.isPresent()) {
      throw OperatorError.no(
          folder.root()
              + " belongs to member "
              + user.get().name()
              + ", which works. For a member on another host, give --out with a folder of its own. To move this one, stop it first.");
    }
  }

  /** Returns whether an interrupted call has added this learner, and it has lost no data since. */
  private boolean isOwnLearner(Member member) {
    return member.isLearner()
        && hasOwnAddress(member)
        && (member.name().isEmpty()
            ? folder.isJoining()
            : folder.hasData() || admin.findProgress(member).isPresent());
  }

  /** Returns the members that must leave first. None of them works, and all that stay do. */
  private List<Member> choosePredecessors(
      MemberList found, List<Member> working, Consumer<String> confirmation) {
    var unused = host.authority().readAuthority();
    List<Member> leaving = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    for (Member other : found.members()) {
      boolean isOwn = hasOwnAddress(other) || other.name().equals(own.name());
      if (working.contains(other)) {
        if (isOwn) {
          throw OperatorError.no(
              "Member " + own.name() + " still works at another address. Stop it there first.");
        }
        continue;
      }
      if (!isOwn && other.isLearner() && admin.findProgress(other).isPresent()) {
        throw OperatorError.no(
            "etcd takes one new member at a time. First complete 'adn cluster join' on the host of "
                + nameOf(other)
                + ".");
      }
      if (!isOwn) {
        warnings.add(
            nameOf(other)
                + " does not answer, and "
                + own.name()
                + " will take its place for good.");
      }
      leaving.add(other);
    }
    requireMajorityStays(found, working);
    if (folder.hasData()) {
      warnings.add(
          folder.root()
              + " has a member's data, which this sets aside. If that member is only stopped, start it instead.");
    }
    if (working.size() == 1 && host.signer().readState().signers().size() < FULL_SIZE) {
      warnings.add(
          "With two members, the loss of either stops the validator. Go on only if a third follows at once.");
    }
    if (!warnings.isEmpty()) {
      confirmation.accept(String.join(" ", warnings));
    }
    return leaving;
  }

  private static void requireMajorityStays(MemberList found, List<Member> working) {
    int voters = found.voters().size();
    if (working.size() == voters && voters >= FULL_SIZE) {
      throw OperatorError.no(
          "etcd has "
              + voters
              + " members that work, and needs no more. To move one, stop it first.");
    }
    if (2 * working.size() <= voters || working.size() < voters - 1) {
      throw OperatorError.no(
          "Only "
              + working.size()
              + " of etcd's "
              + voters
              + " members answer this host. Check the firewalls, and start the others first.");
    }
  }

  private void addLearner(Member through, List<Member> leaving)
      throws IOException, InterruptedException {
    host.authority().issueCertificate(own, folder);
    folder.forbidStartWithoutData(own);
    for (Member gone : leaving) {
      change(through, "remove", EtcdClient.request().put("ID", gone.id()));
      var unused = sharing.followEtcd();
    }
    folder.setDataAside();
    ObjectNode request = EtcdClient.request().put("isLearner", true);
    request.putArray("peerURLs").add(own.peerUrl());
    change(through, "add", request);
    Stream<String> entries =
        admin.list(through).members().stream()
            .flatMap(
                one ->
                    one.peerUrls().stream()
                        .map(url -> (hasOwnAddress(one) ? own.name() : one.name()) + "=" + url));
    folder.writeSettings(
        own, new MemberFolder.FirstStart(entries.toList(), false, host.authority().random()));
  }

  /** The learner itself must answer, because etcd would also promote one that has just died. */
  private Member awaitLearner(Member through, int waitSeconds) throws InterruptedException {
    String advice =
        elsewhere.isPresent()
            ? "Copy " + folder.root() + " to its host, and run 'etcd --config-file etcd.yml' in it."
            : "Stop its old process, if one runs, and start it: " + host.formatStartCommand();
    Deadline deadline = new Deadline(waitSeconds);
    Deadline quiet = new Deadline(elsewhere.isPresent() ? 0 : QUIET_SECONDS);
    boolean hasAdvised = false;
    Optional<Long> goal = Optional.empty();
    do {
      goal = goal.or(() -> admin.findProgress(through));
      Member learner =
          admin.list(through).members().stream()
              .filter(this::hasOwnAddress)
              .findFirst()
              .orElseThrow(
                  () ->
                      OperatorError.no("Another host has taken the place of " + own.name() + "."));
      if (admin.findProgress(learner).orElse(-1L) >= goal.orElse(Long.MAX_VALUE)) {
        return learner;
      }
      if (!hasAdvised && quiet.remainingSeconds() == 0) {
        hasAdvised = true;
        host.context()
            .shell()
            .printNote(
                "Waiting for member " + own.name() + ". If it exits, read its log. " + advice);
      }
    } while (deadline.awaitNextPoll());
    throw deadline.timeoutError(
        "member " + own.name(),
        "Start it, check its log and the firewalls of its two ports, and repeat this command.");
  }

  private void promote(Member through, Member learner) throws InterruptedException {
    folder.forbidStartWithoutData(own);
    Deadline deadline = new Deadline(CHANGE_SECONDS);
    while (!tryChange(through, "promote", EtcdClient.request().put("ID", learner.id()), deadline)) {
      if (admin.findProgress(learner).isEmpty()) {
        throw new Register.Unavailable(own.name() + " has stopped");
      }
    }
  }

  private void change(Member through, String verb, ObjectNode request) throws InterruptedException {
    Deadline deadline = new Deadline(CHANGE_SECONDS);
    boolean isDone;
    do {
      isDone = tryChange(through, verb, request, deadline);
    } while (!isDone);
  }

  /** Returns false, after a pause, if etcd refuses the change only for now. */
  private boolean tryChange(Member through, String verb, ObjectNode request, Deadline deadline)
      throws InterruptedException {
    try {
      admin.change(through, "cluster/member/" + verb, request);
      return true;
    } catch (Register.Unavailable failure) {
      boolean isEarly =
          Stream.of("unhealthy cluster", "in sync with leader")
              .anyMatch(words -> EtcdAdmin.says(failure, words));
      if (isEarly && deadline.awaitNextPoll()) {
        return false;
      }
      throw failure;
    }
  }
}
