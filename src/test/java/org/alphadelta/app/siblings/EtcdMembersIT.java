package org.alphadelta.app.siblings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.signer.etcd.MemberList;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.StateSharing;
import org.alphadelta.storage.disk.FormatFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The commands that found, grow and repair etcd, on real members and without nodes. */
class EtcdMembersIT {
  private static final byte[] VALUE = {1};

  private final Cli cli = new Cli();
  @TempDir private Path directory;
  private EtcdHosts hosts;

  @BeforeEach
  void createValidator() throws IOException {
    assumeTrue(EtcdCluster.isOnPath("etcd"), "etcd is missing");
    hosts = new EtcdHosts(directory);
    try (LiveNetwork network = LiveNetwork.found(directory.resolve("network"), 1, 1_000)) {
      Files.move(network.members().getFirst().home(), hosts.home("m1"));
    }
  }

  @AfterEach
  void stop() {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void aMemberVotesOnlyOnceItRunsAndNeverReturnsUnderItsOldId() throws Exception {
    hosts.form("m1", "m2", "m3");

    hosts.beginJoin("m2", "").exitsWith(ExitCode.CANNOT_TELL);
    hosts.beginJoin("m2", "").exitsWith(ExitCode.CANNOT_TELL);
    assertThat(hosts.list("m1").members()).hasSize(2);
    assertThat(voters()).containsExactly("m1");
    assertThat(hosts.tryPut("m1", "key", VALUE)).isTrue();
    hosts.start("m2");
    hosts.run("m2", "join").exitsWith(0);
    hosts.join("m3");
    assertThat(voters()).containsExactly("m1", "m2", "m3");

    String formerId = idOf("m3");
    hosts.loseData("m3");
    assertThat(hosts.start("m3").waitFor()).isNotZero();
    assertThat(directory.resolve("m3/etcd/data/member/wal")).doesNotExist();
    hosts.join("m3");
    assertThat(idOf("m3")).isNotEqualTo(formerId);
    assertThat(new StateSharing(SignerHome.locate(hosts.home("m1"))).inspectEtcd().healthy())
        .isEqualTo(3);
  }

  @Test
  void aJoinLeavesTheFolderOfAWorkingMemberAlone() throws Exception {
    hosts.form("m1");
    Path settings = hosts.home("m1").resolve("etcd/etcd.yml");
    String before = Files.readString(settings);
    String join = "join --yes --member %s";

    Cli.Outcome first = hosts.run("m1", join + " --wait 0", hosts.member("w"));
    assertThat(hosts.home("m1").resolve("etcd/data/member/wal")).isNotEmptyDirectory();
    first.isRefused(ExitCode.NO, "--out");

    Path witness = directory.resolve("witness");
    hosts
        .run("m1", join + " --wait 0 --out %s", hosts.member("w"), witness)
        .exitsWith(ExitCode.CANNOT_TELL);
    hosts.startIn("w", witness);
    EtcdHosts.await(
        "the learner",
        () -> hosts.list("m1").members().stream().anyMatch(one -> one.name().equals("w")));
    hosts.run("m1", "join --member %s", hosts.member("w")).isRefused(ExitCode.NO, "--out");
    assertThat(settings).hasContent(before);
  }

  @Test
  void aMachineThatThisHomeHasNotHeardOfIsReplacedOnlyOnRequest() throws Exception {
    hosts.form("m1", "m2", "m3");
    Path moved = Files.move(hosts.home("m3"), directory.resolve("moved"));

    Cli.Outcome again = hosts.add("m2", "m3", "");

    cli.type("signer status --home %s", moved).exitsWith(0);
    again.isRefused(ExitCode.USAGE, "--peer");
    hosts.add("m2", "m3", " --replace").exitsWith(0);
    cli.type("signer status --home %s", moved).exitsWith(ExitCode.NOT_READY);
  }

  @Test
  void eachFoundingHasItsOwnIdAndCannotBeRepeatedByAStart() throws Exception {
    hosts.form("m1");
    MemberList first = hosts.list("m1");
    hosts.init("m1", "--member " + hosts.member("m1")).exitsWith(0);
    hosts.run("m1", "refound --yes").exitsWith(ExitCode.NO);

    hosts.loseData("m1");
    assertThat(hosts.start("m1").waitFor()).isNotZero();
    hosts.run("m1", "refound").exitsWith(ExitCode.NOT_CONFIRMED);
    hosts.run("m1", "refound --yes").exitsWith(0);
    hosts.start("m1");
    hosts.awaitWorking("m1");

    assertThat(hosts.list("m1").cluster()).isNotEqualTo(first.cluster());
    assertThat(idOf("m1")).isNotEqualTo(first.members().getFirst().id());
  }

  @Test
  @Tag("full")
  void aReturningMemberCannotOverwriteAnEtcdThatWasWrittenAgain() throws Exception {
    Path folder = directory.resolve("etcd");
    List<String> names = List.of("m1", "m2", "m3");
    String members = String.join(" ", names.stream().map(hosts::member).toList());
    cli.type("cluster etcd --out %s " + members, folder).exitsWith(0);
    names.forEach(name -> hosts.startIn(name, folder.resolve(name)));
    EtcdHosts.await("etcd", () -> hosts.init("m1", "--etcd " + folder).exitCode() == 0);
    String oldCluster = hosts.list("m1").cluster();
    for (int i = 0; i < 20; i++) {
      assertThat(hosts.tryPut("m1", "key", VALUE)).isTrue();
    }
    hosts.kill("m1", "m2", "m3");
    Path returning = Files.move(folder.resolve("m3"), directory.resolve("old-m3"));
    Directories.delete(folder.resolve("m1"));
    Directories.delete(folder.resolve("m2"));

    cli.type("cluster etcd --yes --out %s " + members, folder).exitsWith(0);
    hosts.startIn("m3", returning);
    hosts.startIn("m1", folder.resolve("m1"));
    hosts.startIn("m2", folder.resolve("m2"));
    hosts.awaitWorking("m1");

    assertThat(hosts.list("m1").cluster()).isNotEqualTo(oldCluster);
    assertThat(hosts.call("m1", "kv/range", EtcdHosts.keyed("key")).has("kvs")).isFalse();
  }

  @Test
  @Tag("full")
  void aLearnerThatHasDiedGetsNoVote() throws Exception {
    hosts.form("m1", "m2", "m3");
    hosts.beginJoin("m2", "").exitsWith(ExitCode.CANNOT_TELL);
    hosts.start("m2");
    EtcdHosts.await("its answer", () -> hosts.beginJoin("m3", "").exitCode() == ExitCode.NO);
    hosts.kill("m2");

    hosts.run("m2", "join --wait 2s").exitsWith(ExitCode.CANNOT_TELL);

    assertThat(voters()).containsExactly("m1");
    assertThat(hosts.tryPut("m1", "key", VALUE)).isTrue();
    hosts.beginJoin("m3", "").exitsWith(ExitCode.NOT_CONFIRMED);
    hosts.join("m3");
    assertThat(voters()).containsExactly("m1", "m3");
  }

  @Test
  @Tag("full")
  void aLostHostIsReplacedUnderItsNodeKeyButNoWorkingMemberIs() throws Exception {
    hosts.form("m1", "m2", "m3");
    hosts.join("m2");
    hosts.join("m3");
    MemberList before = hosts.list("m1");
    Path spare = directory.resolve("spare");
    for (String other : List.of(hosts.member("m4"), hosts.member("m4").replace("m4", "m2"))) {
      hosts.run("m1", "join --yes --out %s --member %s", spare, other).exitsWith(ExitCode.NO);
    }
    hosts.run("m2", "join").exitsWith(0);
    hosts.kill("m2");
    hosts.run("m2", "join").exitsWith(ExitCode.NOT_CONFIRMED);
    hosts.kill("m3");
    hosts.run("m2", "join --yes").exitsWith(ExitCode.NOT_READY);
    hosts.start("m3");
    hosts.awaitWorking("m3");
    assertThat(hosts.list("m1")).isEqualTo(before);

    Directories.delete(hosts.home("m2"));
    JsonNode added = hosts.add("m3", "m2", " --replace").json();
    hosts.join("m2");

    assertThat(added.path("needs_introduction").asBoolean(true)).isFalse();
    assertThat(hosts.home("m1").resolve("config/adn.conf"))
        .content()
        .contains("m2=" + added.path("node_key").asString());
    assertThat(voters()).containsExactly("m1", "m2", "m3");
    assertThat(before.members()).extracting(MemberList.Member::id).doesNotContain(idOf("m2"));
  }

  @Test
  @Tag("full")
  void theFirstMachineCanBeCreatedAgainToo() throws Exception {
    hosts.form("m1", "m2");

    JsonNode added =
        hosts
            .run(
                "m2",
                "add m1 --replace --out %s --listen %s --set adn.p2p.port=1 --set adn.rest.port=2",
                directory.resolve("again"),
                hosts.listen("m1"))
            .json();

    assertThat(hosts.home("m1").resolve("config/adn.conf"))
        .content()
        .contains("m1=" + added.path("node_key").asString());
  }

  @Test
  @Tag("full")
  void aFullEtcdTakesWritesAgain() throws Exception {
    hosts.form("m1");
    hosts.kill("m1");
    Files.writeString(
        hosts.home("m1").resolve("etcd/etcd.yml"),
        "quota-backend-bytes: 4000000\n",
        StandardOpenOption.APPEND);
    hosts.start("m1");
    hosts.awaitWorking("m1");
    EtcdHosts.await("the quota", () -> !hosts.tryPut("m1", "key", new byte[500_000]));
    assertThat(hosts.tryPut("m1", "key", VALUE)).isFalse();

    JsonNode freed = hosts.run("m1", "compact").json();

    assertThat(freed.path("after_bytes").asLong()).isBetween(1L, 2_000_000L);
    assertThat(hosts.tryPut("m1", "key", VALUE)).isTrue();
    hosts.run("m1", "compact").exitsWith(0);
    hosts.run("m1", "compact").exitsWith(0);
  }

  @Test
  @Tag("full")
  void remoteSignersFoundAndJoinInTheirDirectories() throws Exception {
    cli.type("signer init --network devnet --home %s", hosts.home("s1")).exitsWith(0);
    String add = "signer add %s --home %s --out %s";
    cli.type(add + " --member %s", "s2", hosts.home("s1"), hosts.home("s2"), hosts.member("s1"))
        .exitsWith(0);
    hosts.start("s1");
    hosts.awaitWorking("s1");
    hosts.run("s2", "join").exitsWith(ExitCode.USAGE);
    hosts.beginJoin("s2", "").exitsWith(ExitCode.NOT_CONFIRMED);
    cli.type(add, "s3", hosts.home("s1"), hosts.home("s3")).exitsWith(0);

    hosts.join("s2");
    hosts.join("s3");

    assertThat(hosts.list("s3").voters()).hasSize(3);
  }

  @Test
  @Tag("full")
  void aSharedSignerAsksBeforeItReplacesAnotherOrRecovers() throws Exception {
    Path own = hosts.home("s1");
    cli.type("signer init --network devnet --home %s", own).exitsWith(0);
    String add = "signer add s2 --home %s --out %s";
    cli.type(add + " --member %s", own, hosts.home("s2"), hosts.member("s1")).exitsWith(0);
    hosts.start("s1");
    hosts.awaitWorking("s1");
    String status = "signer status --home %s";

    new Cli().answering("no").type(add, own, hosts.home("again")).exitsWith(ExitCode.NOT_CONFIRMED);
    cli.type(status, hosts.home("s2")).exitsWith(0);
    new Cli().answering("yes").type(add, own, hosts.home("again")).exitsWith(0);
    cli.type(status, hosts.home("s2")).exitsWith(ExitCode.NOT_READY);

    Path format = Files.writeString(own.resolve("format"), "7\n");
    Cli.Outcome asked = cli.type("signer recover --new-key --home %s", own);
    assertThat(asked.exitsWith(ExitCode.NOT_CONFIRMED).err()).contains("only cut off");
    assertThat(format).hasContent(String.valueOf(FormatFile.CURRENT));
  }

  @Test
  @Tag("full")
  void anEtcdFromAFolderGrowsOnceASignerHasItsKey() throws Exception {
    Path folder = directory.resolve("etcd");
    cli.type("cluster etcd --out %s %s", folder, hosts.member("m1")).exitsWith(0);
    hosts.startIn("m1", folder.resolve("m1"));
    EtcdHosts.await("etcd", () -> hosts.init("m1", "--etcd " + folder).exitCode() == 0);
    hosts.add("m1", "m2", "").exitsWith(0);
    hosts.beginJoin("m2", " --yes").isRefused(ExitCode.USAGE, "ca.key");
    assertThat(hosts.list("m1").members()).hasSize(1);

    Files.copy(folder.resolve("ca.key"), hosts.home("m2").resolve("signer/keys/etcd/ca.key"));
    hosts.join("m2");
    Path witness = directory.resolve("witness");
    String join = "join --out %s --member %s";
    hosts.run("m2", join + " --wait 0", witness, hosts.member("w")).exitsWith(ExitCode.CANNOT_TELL);
    hosts.startIn("w", witness);
    hosts.run("m2", join, witness, hosts.member("w")).exitsWith(0);

    assertThat(voters()).containsExactly("m1", "m2", "w");
  }

  private List<String> voters() {
    hosts.awaitWorking("m1");
    return hosts.list("m1").voters().stream().map(MemberList.Member::name).toList();
  }

  private String idOf(String name) {
    return hosts.list("m1").members().stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow()
        .id();
  }
}
