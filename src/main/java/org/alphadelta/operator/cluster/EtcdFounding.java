package org.alphadelta.operator.cluster;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.cluster.EtcdSetup.Member;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.store.StateSharing;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLock;

/**
 * Founds an etcd whose only member is on this host. The others {@linkplain EtcdJoin join} later.
 *
 * <p>The command runs the member's first start itself, from a temporary folder. So the service
 * never sees settings with which it could found the same etcd again.
 */
public record EtcdFounding(ClusterHost host, Member member) {
  private static final int START_SECONDS = 60;

  /** A service that fails for lack of data holds the ports for a moment at each attempt. */
  private static final int PORT_SECONDS = 2;

  /** etcd ends when its input is closed, and so also if this process is killed. */
  private static final String SCRIPT =
      "exec 3<&0; (read -r line <&3; kill $$) >/dev/null 2>&1 & exec etcd --config-file \"$0\"";

  /** Work that needs the new etcd. */
  public interface Task {
    void run(EtcdAccess etcd) throws IOException, KeyFileException;
  }

  /**
   * Founds the first etcd of a stopped signer, with a new authority. If the signer names an etcd
   * already, this completes an interrupted call, or only runs the tasks.
   *
   * @param moveState moves the signing state there, and can be repeated
   * @param then runs once the signer also has the key of the authority
   */
  public void foundFirst(Task moveState, Task then)
      throws IOException, KeyFileException, InterruptedException {
    EtcdSetup authority = new EtcdSetup(temporary(), host.context().shell().random());
    if (!host.signer().exists() || !host.signer().isShared()) {
      HomeLock.acquire(host.home()).close();
      clearFolder();
      authority.createAuthority();
      prepare(authority);
    } else if (!FileStatus.exists(firstSettings())
        || host.memberFolder().findMember().isPresent()) {
      EtcdAccess own = EtcdAccess.read(host.signer().etcdFolder());
      if (!isEndpointOf(own)) {
        throw OperatorError.usage(
            host.home().root() + " has its signing state in another etcd. Leave out --member.");
      }
      deleteTemporary();
      moveState.run(own);
      then.run(own);
      return;
    }
    runFirstStart(
        authority,
        etcd -> {
          moveState.run(etcd);
          authority.copyAuthorityKeyTo(host.signer().etcdFolder());
          then.run(etcd);
        });
  }

  /**
   * Founds an empty etcd for a stopped signer whose etcd has lost its majority. Fails with exit
   * code 3 if that one works.
   *
   * @param confirmation receives a warning before anything changes, and throws to cancel
   * @return whether other signers need new files, because the address or the authority is new. A
   *     signer without the key of the old authority gets a new one.
   */
  @SuppressWarnings("try") // the lock is only held
  public boolean foundAgain(Consumer<String> confirmation)
      throws IOException, KeyFileException, InterruptedException {
    try (HomeLock lock = HomeLock.acquire(host.home())) {
      StateSharing sharing = new StateSharing(host.signer());
      EtcdAccess files = EtcdAccess.read(host.signer().etcdFolder());
      boolean isNewAddress =
          !isEndpointOf(sharing.findRecordedEtcd().map(files::withVotersOf).orElse(files));
      // A call that was interrupted while it wrote new certificates has left no key.
      boolean canAsk = FileStatus.exists(host.signer().etcdFolder().resolve(EtcdAccess.KEY));
      if (canAsk && sharing.inspectEtcd().healthy() > 0) {
        throw OperatorError.no(
            "etcd still has its majority. To replace a member, run 'adn cluster join' on its host. To give up this etcd, stop all members first.");
      }
      EtcdSetup authority = host.authority();
      boolean isNewAuthority = !canAsk || !authority.hasAuthorityKey();
      if (!isNewAuthority) {
        var unused = authority.readAuthority();
      }
      requireFreePorts();
      confirmation.accept(
          "This gives up the present etcd, and founds an empty one. If its members are only stopped, start them instead. Hosts that are only cut off can go on signing with the old one, so make sure that they are down.");
      clearFolder();
      if (isNewAuthority) {
        authority.createAuthority();
      }
      prepare(authority);
      runFirstStart(authority, etcd -> {});
      return isNewAuthority || isNewAddress;
    }
  }

  private boolean isEndpointOf(EtcdAccess etcd) {
    return etcd.endpoints().contains(URI.create(member.endpoint()));
  }

  private void clearFolder() throws InterruptedException {
    requireFreePorts();
    host.memberFolder().settings().delete();
    deleteTemporary();
    host.memberFolder().setDataAside();
  }

  private void requireFreePorts() throws InterruptedException {
    ClusterHost.requireLocal(member);
    Deadline deadline = new Deadline(PORT_SECONDS);
    while (!Stream.of(member.address(), member.peerAddress())
        .map(member::listenOn)
        .allMatch(address -> ClusterHost.canBind(address.host(), address.port()))) {
      if (!deadline.awaitNextPoll()) {
        throw OperatorError.notReady(
            member.address()
                + " or the next port is in use. Stop the etcd that runs there, or choose other ports with --member.");
      }
    }
  }

  private void prepare(EtcdSetup authority) throws IOException {
    authority.issueCertificate(member, host.memberFolder());
    authority.writeEndpoints(List.of(member.endpoint()));
    var start = new MemberFolder.FirstStart(List.of(member.entry()), true, authority.random());
    AtomicFile.ownerOnly(firstSettings()).replace(MemberFolder.formatSettings(member, start));
  }

  private void runFirstStart(EtcdSetup authority, Task task)
      throws IOException, KeyFileException, InterruptedException {
    requireFreePorts();
    Path log = temporary().resolve("log");
    ProcessBuilder command =
        new ProcessBuilder("sh", "-c", SCRIPT, firstSettings().toString())
            .directory(host.memberFolder().root().toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // A member would send its own JSON calls through a proxy.
    command.environment().keySet().removeIf("https_proxy"::equalsIgnoreCase);
    Process etcd = command.start();
    try {
      EtcdAccess access = EtcdAccess.read(authority.folder());
      awaitStart(etcd, access, log);
      task.run(access);
    } finally {
      etcd.getOutputStream().close();
      etcd.waitFor();
    }
    host.memberFolder().forbidStartWithoutData(member);
    deleteTemporary();
  }

  private void awaitStart(Process etcd, EtcdAccess access, Path log)
      throws IOException, InterruptedException {
    Deadline deadline = new Deadline(START_SECONDS);
    EtcdAdmin admin = new EtcdAdmin(access);
    while (!admin.answersRead(member.endpoint())) {
      if (!etcd.isAlive()) {
        throw OperatorError.notReady(
            "etcd did not start. It needs version 3.4 or newer on the PATH, as from Debian's etcd-server. Its last line was: "
                + Iterables.getLast(Files.readAllLines(log), ""));
      }
      if (!deadline.awaitNextPoll()) {
        throw deadline.timeoutError("etcd at " + member.address(), "See " + log + ".");
      }
    }
  }

  private Path temporary() {
    return host.memberFolder().root().resolve("founding");
  }

  private Path firstSettings() {
    return temporary().resolve(MemberFolder.SETTINGS_FILE);
  }

  private void deleteTemporary() {
    new FileTree(new FileDisk(), temporary()).delete();
  }
}
