package org.alphadelta.operator.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ShellWord;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.cluster.EtcdSetup.Member;
import org.alphadelta.operator.signer.SignerCreation;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The one folder of a host that has a signer and a member of etcd.
 *
 * @param home a node's home with a built-in signer, or a remote signer's directory
 */
public record ClusterHost(HomeLayout home, SignerHome signer, CommandContext context) {
  /** Fails with exit code 2 unless the directory has a signer. */
  public static ClusterHost at(Path directory, CommandContext context) {
    HomeFiles.requireAccess(directory);
    SignerHome signer = SignerHome.locate(new HomeLayout(directory).root());
    var unused = signer.readSettings();
    HomeLayout around = new HomeLayout(signer.root().resolveSibling(""));
    boolean isBuiltIn = around.exists() && around.builtInSigner().equals(signer.root());
    return new ClusterHost(isBuiltIn ? around : signer.layout(), signer, context);
  }

  /** Fails with exit code 2 unless the signing state is in etcd. */
  public ClusterHost requireShared() {
    if (!signer.isShared()) {
      throw OperatorError.usage(
          home.root() + " does not use etcd. See docs/tasks/run-a-clustered-validator.md.");
    }
    return this;
  }

  public MemberFolder memberFolder() {
    return new MemberFolder(home.root().resolve("etcd"));
  }

  /** Returns the signer's copy of etcd's authority. */
  EtcdSetup authority() {
    return new EtcdSetup(signer.etcdFolder(), context.shell().random());
  }

  /**
   * Creates another signer, which can give its host a member if this one can.
   *
   * @return a sentence for each key that the operator must bring to its host
   */
  public List<String> createSigner(String name, Path target) throws IOException {
    List<String> notes = new SignerCreation(signer, context.shell()).createSibling(name, target);
    authority().copyAuthorityKeyTo(SignerHome.of(target).etcdFolder());
    return notes;
  }

  /** Returns the member that this host has had, or else one with its machine's name and host. */
  public Member chooseMember() throws ConfigException {
    Optional<Member> earlier = memberFolder().findMember();
    if (earlier.isPresent()) {
      return earlier.get();
    }
    if (!home.exists()) {
      throw OperatorError.usage(
          "Add --member NAME=HOST, with the address at which the others reach this host.");
    }
    MachineAddress own = HomeFiles.loadConfig(home, context).requireOwnMachine();
    return new Member(own.name(), new ListenAddress(own.address().host(), EtcdSetup.DEFAULT_PORT));
  }

  /** Fails with exit code 2 if the member could not listen on this host. */
  static void requireLocal(Member member) {
    if (!canBind(member.listenOn(member.address()).host(), 0)) {
      throw OperatorError.usage(
          member.address().host()
              + " is no address of this host. Run the command on the host of "
              + member.name()
              + ", or give this host's address with --member.");
    }
  }

  static boolean canBind(String host, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(host, port));
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  /** Returns the command that starts the member, for the operator. */
  public String formatStartCommand() {
    String name = String.valueOf(home.root().getFileName());
    return home.root().equals(Path.of("/var/lib", name))
        ? "sudo systemctl restart adn-etcd@" + name
        : "cd " + ShellWord.quote(memberFolder().root()) + " && etcd --config-file etcd.yml";
  }
}
