package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileKeyTest {
  @Test
  void eachSharedFileHasAKeyThatLeadsBackToIt() {
    HomeLayout home = new HomeLayout(Path.of("/srv/node1"));
    Hash hash = Machine.CHAIN.genesis();
    for (NetworkId network : NetworkId.values()) {
      assertThat(
              List.of(
                  home.signState(Machine.CHAIN, Machine.VALIDATOR),
                  home.outbox(Machine.CHAIN),
                  home.attestation(network.number(), 12, Machine.VALIDATOR.firstKey()),
                  home.certificates().resolve(hash.hex() + "-" + hash.hex() + ".certificate"),
                  home.consensusLog(new GenesisPairId(network, 3, hash, hash), ChainKind.DELTA),
                  home.signingOriginFile(),
                  home.journalAnchor(),
                  home.pendingEvents()))
          .allSatisfy(
              file -> assertThat(FileKey.of(home, file).orElseThrow().path(home)).isEqualTo(file));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "origin",
        "/origin",
        "keys/origin",
        "config/pins.json",
        "../outside-the-home",
        "/etc/passwd",
        "signing/..",
        "signing/../origin",
        "signing//origin",
        "signing/origin/",
        "signing/origin\n",
        "signing/origin.new",
        "signing/x.state",
        "signing/certificates",
        "signing/certificates/..",
        "chains/../alpha/consensus.log",
        "chains/current",
        "chains/devnet-g0-00000000/../consensus.log",
        "chains/devnet-g0-00000000/alpha/blocks",
        "a/b/c/d/signing/origin"
      })
  void noOtherNameIsAKey(String name) {
    assertThat(FileKey.parse(name)).isEmpty();
  }
}
