package org.alphadelta.operator.recovery;

import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.StubServer;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.QuickKeys;
import org.alphadelta.node.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.operator.client.ProofCase;
import org.alphadelta.operator.client.ProofCase.Node;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.ChangedUpgrade;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.SignerSettings;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.FollowedCommittee;
import org.alphadelta.storage.signing.Recovery;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Recovers a signer that has only its keys and settings, on chains that have stalled at height 25.
 */
@Tag("slow")
class SignerRecoverTest {
  private static final ChainId ALPHA = PAIR.id().chain(ChainKind.ALPHA);

  @TempDir private Path directory;
  private final Cli cli = new Cli();
  private SignerHome signer;

  @BeforeEach
  void restore() {
    signer = SignerHome.of(directory.resolve("signer"));
    var key = new HeldKey(Actors.v(3), new HeldKey.InFile(Path.of("unread"), Optional.empty()));
    signer.write(new SignerSettings(NetworkId.DEVNET, List.of(key)));
  }

  private Cli.Outcome recover(String options) throws IOException {
    Path pins = Files.writeString(directory.resolve("pins.json"), PinFile.format(Pins.of(PAIR)));
    try (StubServer node = new StubServer()) {
      Node.at(25, ProofCase::real).serve(node);
      return cli.type(
          "signer recover --home %s --pins %s --node %s --wait 0 " + options,
          signer.root(),
          pins,
          node.url());
    }
  }

  private boolean maySignOn(ChainId chain) {
    ValidatorState state = signer.readState();
    return state
        .history()
        .canSignOn(chain, state.chains().contains(chain), List.of(), any -> false);
  }

  private void has(ChainId chain, long height) {
    FileSignState.overwrite(
        signer.disk(),
        signer.layout(),
        SignRecord.initial(chain, signer.readSettings().identity()).covering(height));
  }

  @Test
  void aStalledChainGetsNoMarginAndNeedsTheOperatorsConsent() throws IOException {
    assertThat(recover("--yes").exitsWith(ExitCode.NO).err()).contains(ChainTip.ACCEPT);
    recover(ChainTip.ACCEPT).exitsWith(ExitCode.NOT_CONFIRMED);
    assertThat(maySignOn(ALPHA)).isFalse();

    recover(ChainTip.ACCEPT + " --yes").exitsWith(ExitCode.DONE);

    assertThat(maySignOn(ALPHA)).isTrue();
    assertThat(maySignOn(Pairs.successor(PAIR, 3, 1000).id().chain(ChainKind.ALPHA)))
        .as("the node may have hidden an upgrade")
        .isFalse();
    assertThat(SignStates.readAll(signer.layout()).values())
        .hasSize(2)
        .map(SignRecord::watermark)
        .containsOnly(new Position(26, 0, SigningStep.NONE));
    assertThat(new FollowedCommittee(signer.disk(), signer.layout(), ALPHA).read())
        .contains(ProofCase.real(ProofCase.ALPHA).changes().getLast());
  }

  @Test
  void aPositionThatTheChainCannotReachIsRefused() throws IOException {
    has(ALPHA, 26);
    recover(ChainTip.ACCEPT + " --yes").isRefused(ExitCode.NO, "height 26");
  }

  @Test
  void aChainWithSigningDisabledIsNotRecovered() throws IOException {
    FileSignState.overwrite(
        signer.disk(),
        signer.layout(),
        SignRecord.initial(ALPHA, signer.readSettings().identity())
            .withRaisedWatermark(Position.SIGNING_DISABLED));
    recover(ChainTip.ACCEPT + " --yes")
        .isRefused(ExitCode.NO, DisabledReason.RECOVERED_LATER.reason());
  }

  @Test
  void nodesOfOlderChainsAreRefused() throws IOException {
    ChainId later = Pairs.successor(PAIR, 3, 1000).id().chain(ChainKind.ALPHA);
    has(later, 3);
    recover(ChainTip.ACCEPT + " --yes").isRefused(ExitCode.NO, later.toString());
  }

  @Test
  void keysThatTheHomeHasSeenLeaveCannotLeadItToAnUpgrade() throws IOException {
    GenesisPair source = ChangedUpgrade.SOURCE;
    GenesisPair forged = Pairs.successor(source, 1, 5);
    HomeLayout home = new HomeLayout(directory.resolve("node"));
    Cli.init(home.root(), "testnet");
    Files.writeString(home.pins(), PinFile.format(Pins.of(source)));
    new ChainDirectory(new FileDisk(), home, source.id()).createIfAbsent(source);
    try (LevelBlockStore store = LevelBlockStore.open(home.blocks(source.id(), ChainKind.ALPHA));
        StubServer node = new StubServer()) {
      ChangedUpgrade.CHAINS.storeAlpha(store);
      var shown =
          new GenesisCertificateJson(
              PairJson.of(forged.id()),
              List.of(),
              List.of(UpgradeCertificateJson.of(ChangedUpgrade.FORGED)));
      node.on("GET /network/genesis", 200, Json.write(GenesisPairJson.of(forged)).utf8());
      node.on("GET /network/genesis/certificate", 200, Json.write(shown).utf8());

      cli.type("signer recover --home %s --node %s --wait 0 --yes", home.root(), node.url())
          .isRefused(ExitCode.NO, "certificates do not lead there");
    }
  }

  @Test
  void onlyAKeyWithoutAPastCanBeDeclaredNew() {
    String declare = "signer recover --home %s --new-key --yes";
    cli.type(declare, signer.root()).exitsWith(ExitCode.DONE);
    assertThat(maySignOn(ALPHA)).isTrue();
    try (StateStore store = signer.openState()) {
      StateMaintenance.recover(
          store, Recovery.beforeAnyUpgrade(Map.of(ALPHA, Position.NONE)), List.of());
    }
    signer.disk().delete(signer.layout().signState(ALPHA, signer.readSettings().identity()));
    cli.type(declare, signer.root()).isRefused(ExitCode.NO, "--node");
  }

  @Test
  void aKeyFromElsewhereCannotBorrowTheOriginOfANewOne() throws Exception {
    cli.type("signer recover --home %s --new-key --yes", signer.root()).exitsWith(ExitCode.DONE);
    Path passphrase = directory.resolve("passphrase");
    HomeFiles.createFile(passphrase, "a passphrase\n", true);
    Path key = directory.resolve("old.key");
    QuickKeys.write(key, Actors.pair(4), Passphrase.read(passphrase));
    cli.type(
            "signer add-key --home %s --key %s --passphrase-file %s",
            signer.root(), key, passphrase)
        .isRefused(ExitCode.USAGE, "height 1");
  }
}
