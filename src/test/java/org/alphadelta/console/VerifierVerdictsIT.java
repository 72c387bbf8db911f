package org.alphadelta.console;

import static org.alphadelta.Records.with;
import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.genesis.CertificateSamples.GOOD;
import static org.alphadelta.protocol.genesis.CertificateSamples.PINS;
import static org.alphadelta.protocol.ledger.SplitChains.ALPHA_SPLIT;
import static org.alphadelta.protocol.ledger.SplitChains.CHAINS;
import static org.alphadelta.protocol.ledger.SplitChains.DELTA_SPLIT;
import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Vectors;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.node.api.console.VerifierFiles;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.client.ProofCase;
import org.alphadelta.protocol.genesis.CertificateSamples;
import org.alphadelta.protocol.genesis.ChangedUpgrade;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.RepricedUpgrade;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** The saved verifier, opened in Chromium, gives the same verdicts as the node's own code. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VerifierVerdictsIT {
  private static final String OK = "ok";

  /** Calls a function with the verifier's exports, and returns its result or its refusal. */
  private static final String CALL =
      """
      async (values) => {
        const names = ['ed25519', 'messages', 'pins', 'chain', 'upgrades', 'trust', 'verify'];
        const modules = await Promise.all(names.map((name) => import(link(`verifier/${name}.js`))));
        try {
          return String(await (FUNCTION)(Object.assign({}, ...modules), ...values));
        } catch (error) {
          if (!error.code) throw error;
          return error.code;
        }
      }""";

  private final List<Chromium> browser = new ArrayList<>();

  @BeforeAll
  void openSavedFile(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("saved.html"), VerifierFiles.buildSavedPage());
    browser.add(new Chromium(false));
    browser.getFirst().sharedTab().page().navigate(file.toUri().toString());
  }

  @AfterAll
  void closeBrowser() {
    browser.forEach(Chromium::close);
  }

  private String call(String function, Object... values) {
    String script = CALL.replace("FUNCTION", function);
    return (String) browser.getFirst().sharedTab().page().evaluate(script, List.of(values));
  }

  @Test
  void onPublishedSignatures() {
    List<List<String>> cases = new ArrayList<>();
    for (JsonNode group : Vectors.json("wycheproof/ed25519_test.json").path("testGroups")) {
      String key = group.at("/publicKey/pk").asString();
      group.path("tests").forEach(t -> cases.add(List.of(key, text(t, "msg"), text(t, "sig"))));
    }
    for (JsonNode t : Vectors.json("ed25519-speccheck/cases.json")) {
      cases.add(List.of(text(t, "pub_key"), text(t, "message"), text(t, "signature")));
    }
    for (JsonNode t : Vectors.json("cctv-ed25519/VALIDATIONVECTORS.json.gz")) {
      cases.add(List.of(text(t, "key"), Bytes.utf8(text(t, "msg")).hex(), text(t, "sig")));
    }
    List<String> keys = cases.stream().map(List::getFirst).distinct().toList();

    assertThat(cases).hasSizeGreaterThan(1000);
    assertThat(call("(v, cases) => cases.map((one) => v.isSigned(...one))", cases).split(","))
        .containsExactlyElementsOf(cases.stream().map(one -> "" + isSigned(one)).toList());
    assertThat(call("(v, keys) => keys.map(v.isValidKey)", keys).split(","))
        .containsExactlyElementsOf(
            keys.stream().map(key -> "" + Ed25519.isValid(PublicKey.ofHex(key))).toList());
  }

  private static String text(JsonNode json, String field) {
    return json.path(field).asString();
  }

  private static boolean isSigned(List<String> vector) {
    Bytes signature = Bytes.ofHex(vector.get(2));
    return signature.length() == 64
        && Ed25519.verifier()
            .verify(
                PublicKey.ofHex(vector.get(0)),
                Bytes.ofHex(vector.get(1)),
                Signature.of(signature.toArray()));
  }

  @Test
  void onUpgradeCertificates() {
    List<UpgradeCertificate> samples = CertificateSamples.all();
    for (int i = 0; i < samples.size(); i++) {
      UpgradeVerdict verdict =
          UpgradeCertificates.verify(samples.get(i), PINS, TestChains.VERIFIER);
      assertThat(upgrades(samples.get(i).canonical().hex()).equals("1"))
          .as("sample %d: %s", i, verdict)
          .isEqualTo(verdict instanceof UpgradeVerdict.Verified);
    }
    String good = GOOD.canonical().hex();
    assertThat(upgrades(good, good)).isEqualTo("1");
    assertThat(upgrades(good, CertificateSamples.rival().canonical().hex()))
        .isEqualTo("contradiction");
    assertThat(upgrades(good + "6801")).as("an unknown field").isEqualTo("malformed");
    assertThat(upgrades(good + good)).as("repeated fields").isEqualTo("malformed");
    UpgradeCertificate two = with(GOOD, "attestations", GOOD.attestations().subList(0, 2));
    assertThat(upgrades(two.canonical().hex())).isEqualTo("bad-certificate");
  }

  @Test
  void onAnUpgradeAfterValidatorChanges() {
    Pins first = Pairs.pins(ChangedUpgrade.SOURCE);
    UpgradeCertificate good = ChangedUpgrade.CERTIFICATE;

    assertThat(upgrades(first, good.canonical().hex())).isEqualTo("1");
    assertThat(ChangedUpgrade.brokenChanges())
        .map(changes -> upgrades(first, with(good, "changes", changes).canonical().hex()))
        .containsExactly(
            "bad-certificate",
            "wrong-committee",
            "bad-certificate",
            "change-out-of-order",
            "certificate-unknown-signer");
  }

  @Test
  void onAnUpgradeAfterAChangeOfParameters() {
    Pins first = Pairs.pins(RepricedUpgrade.SOURCE);
    for (List<Integer> yes : List.of(List.of(1, 2, 3), List.of(1, 2, 3, 4))) {
      assertThat(upgrades(first, RepricedUpgrade.certificate(yes).canonical().hex()))
          .isEqualTo("1");
    }
  }

  @Test
  void onStepsThatChangeMembersOrParameters() {
    Committee founders = PAIR.committee();
    ChainParameters fees = with(PAIR.alpha().parameters().chain(), "transferFee", 2L);
    Committee voted = founders.with(fees);
    Set<PublicKey> one = Set.of(Actors.v(1));

    assertThat(
            follow(
                voted, voted.without(one), voted.without(one).with(with(fees, "rulesVersion", 2))))
        .isEqualTo(OK);
    assertThat(
            List.of(
                follow(voted.without(one)),
                follow(voted, founders),
                follow(voted, founders.without(one))))
        .containsOnly("change-wrong");
  }

  /** Returns the code on which the browser and {@link ChainTrust} agree for certified steps. */
  private String follow(Committee... steps) {
    List<CommitteeChange> changes = new ArrayList<>();
    Committee now = PAIR.committee();
    for (Committee next : steps) {
      Header header = with(header(changes.size() + 1), "epoch", changes.size());
      header = with(with(header, "committee", now.hash()), "nextCommittee", next.hash());
      changes.add(new CommitteeChange(header, certify(header, now).certificate(), next));
      now = next;
    }
    ChainId chain = header(1).chain();
    String found =
        call(
            """
            (v, chain, founders, changes) => v.follow(
              { chain: v.ChainId.decode(chain), founders: v.Committee.decode(founders) },
              changes.map(v.CommitteeChange.decode)) && 'ok'""",
            chain.canonical().hex(),
            PAIR.committee().canonical().hex(),
            changes.stream().map(change -> change.canonical().hex()).toList());
    ChainTrust trust = new ChainTrust(chain, PAIR.committee(), TestChains.VERIFIER);
    assertThat(found)
        .isEqualTo(
            trust.verifyChanges(changes) instanceof ChainTrust.Followed.Refused(Rejection why)
                ? why.code()
                : OK);
    return found;
  }

  private String upgrades(String... certificates) {
    return upgrades(PINS, certificates);
  }

  /** Returns how many upgrades the certificates prove, or a refusal. */
  private String upgrades(Pins pins, String... certificates) {
    return call(
        "(v, pins, all) =>"
            + " [...v.succession(new v.Trust(v.parsePins(pins)), all.map(v.UpgradeCertificate.decode))].length",
        PinFile.format(pins),
        List.of(certificates));
  }

  @Test
  void onPinFiles() {
    String good = PinFile.format(PINS);
    String first = good.split("\"")[9];
    String parse = "(v, text) => v.parsePins(text).governors";
    assertThat(call(parse, good).split(","))
        .containsExactlyElementsOf(PINS.governors().stream().map(k -> k.bytes().hex()).toList());
    for (String bad :
        List.of(
            "null",
            good + "}",
            good.replace("testnet", "devnet"),
            good.replace(" : 0", " : -1"),
            good.replace("{", "{\"generation\": 1,"),
            good.replace("[", "[\"" + first + "\","),
            good.replace(first, first.substring(0, first.length() - 1) + "b"))) {
      assertThat(call(parse, bad)).as(bad).isEqualTo("bad-pins");
    }
  }

  @Test
  void onBlocksAroundASplit() {
    Committee founders = PAIR.committee();
    Committee remaining = ALPHA_SPLIT.stayers();
    List<Hash> trees = prove(Actors.v(1)).mappings();
    List<Hash> deltaTrees =
        CHAINS
            .delta
            .state()
            .prove(TestChains.accountKey(ChainKind.DELTA, Actors.v(1)))
            .orElseThrow()
            .mappings();
    Header late = CHAINS.alphaBlocks.getLast().block().header();
    Header lateDelta = CHAINS.deltaBlocks.getLast().block().header();
    Header early = with(late, "height", 3L);
    Header reanchored = with(lateDelta, "anchor", Optional.of(new BlockId(1, hash("early"))));
    List<Hash> rewritten = new ArrayList<>(trees);
    rewritten.set(1, hash("forged"));
    Header rewriting = with(late, "stateRoot", stateRoot(rewritten));
    var ownCommit = certify(ALPHA_SPLIT.header(), remaining).certificate();

    assertThat(
            List.of(
                judge(late, remaining, trees, ALPHA_SPLIT),
                judge(ALPHA_SPLIT.header(), founders, ALPHA_SPLIT.trees(), ALPHA_SPLIT),
                judge(lateDelta, remaining, deltaTrees, DELTA_SPLIT)))
        .containsOnly(OK);
    assertThat(
            List.of(
                judge(early, remaining, trees, ALPHA_SPLIT),
                judge(with(late, "upgrade", Optional.of(hash("x"))), remaining, trees, ALPHA_SPLIT),
                judge(reanchored, remaining, deltaTrees, DELTA_SPLIT),
                judge(late, founders, trees, ALPHA_SPLIT),
                judge(late, remaining, rewritten, ALPHA_SPLIT),
                judge(rewriting, remaining, rewritten, ALPHA_SPLIT),
                judge(rewriting, remaining, rewritten, with(ALPHA_SPLIT, "trees", rewritten)),
                judge(late, remaining, trees, with(ALPHA_SPLIT, "certificate", ownCommit)),
                judge(late, founders, trees, with(ALPHA_SPLIT, "stayers", founders)),
                judge(lateDelta, remaining, deltaTrees, with(DELTA_SPLIT, "trees", deltaTrees))))
        .doesNotContain(OK)
        .contains("split-contradicted", "governance-rewritten", "other-state", "split-wrong");
  }

  /** {@code LightClientTest} expects the same verdicts of the commands. */
  @ParameterizedTest
  @MethodSource("org.alphadelta.operator.client.ProofCase#all")
  void onEverythingThatNodesShow(ProofCase one) {
    String verdict =
        call(
            """
            async (v, pins, address, nodes) => {
              const memory = new Map();
              let result;
              for (const responses of nodes) {
                globalThis.fetch = async ({ pathname, searchParams }) => {
                  const from = searchParams.has('from') ? `?from=${searchParams.get('from')}` : '';
                  const path = pathname.replace('testnet', 'network') + from;
                  const bytes = (hex) => Uint8Array.from(hex.match(/../g), (two) => parseInt(two, 16));
                  return new Response(searchParams.has('canonical')
                    ? bytes(responses[`${path}?canonical=true`])
                    : responses[path] ?? responses[`${path}?proof=true`]);
                };
                result = await v.verifyNode({ node: 'localhost', pins, address }, memory);
              }
              return (result.refusal ?? result.alpha.refusal ?? result.delta.refusal)?.code ?? 'ok';
            }""",
            PinFile.format(one.pins()),
            ProofCase.ADDRESS,
            one.nodes().stream().map(ProofCase.Node::responses).toList());

    assertThat(verdict).isEqualTo(one.verdict());
  }

  private static Hash stateRoot(List<Hash> trees) {
    List<String> names = Mappings.of(ChainKind.ALPHA);
    return MerkleTree.root(
        IntStream.range(0, names.size())
            .mapToObj(i -> Bytes.join(List.of(Bytes.utf8(names.get(i)), trees.get(i).bytes())))
            .map(MerkleTree::leafHash)
            .toList());
  }

  /** Signs a header, which is given the transactions that it commits to. */
  private static CertifiedBlock certify(Header header, Committee signers) {
    Block block =
        Stream.concat(CHAINS.alphaBlocks.stream(), CHAINS.deltaBlocks.stream())
            .map(CertifiedBlock::block)
            .filter(one -> one.header().transactionRoot().equals(header.transactionRoot()))
            .findFirst()
            .orElseThrow();
    return TestChains.certify(
        header.chain(), new Block(header, block.transactions()), signers.keys());
  }

  /** Returns the code on which the browser and {@link ChainTrust} agree. */
  private String judge(Header header, Committee signers, List<Hash> trees, SplitProof split) {
    CertifiedBlock block = certify(header, signers);
    ChainId chain = header.chain();
    String expected =
        new ChainTrust(chain, PAIR.committee(), TestChains.VERIFIER)
            .checkState(header, block.certificate(), trees, Optional.of(split))
            .map(Rejection::code)
            .orElse(OK);
    String found =
        call(
            """
            (v, chain, founders, block, trees, split) => v.verifyBlock(
              { chain: v.ChainId.decode(chain), founders: v.Committee.decode(founders) },
              v.CertifiedBlock.decode(block), trees, v.SplitProof.decode(split)) && 'ok'""",
            chain.canonical().hex(),
            PAIR.committee().canonical().hex(),
            block.canonical().hex(),
            trees.stream().map(Hash::hex).toList(),
            split.canonical().hex());
    assertThat(found).isEqualTo(expected);
    return found;
  }

  @Test
  void onAncestorProofs() {
    List<CertifiedBlock> blocks = CHAINS.alphaBlocks;
    for (int under : List.of(2, 3, 6, 17, 18, 32)) {
      for (int height : List.of(1, under / 2, under - 1)) {
        AncestorProof proof = TestChains.prove(blocks, height, under);
        assertThat(judge(header(height), header(under), proof)).isEqualTo(OK);
      }
    }
    Header old = header(5);
    Header known = header(20);
    Header forged = with(old, "timeMillis", 7L);
    AncestorProof real = TestChains.prove(blocks, 5, 20);
    List<Hash> path = real.path();
    Header claiming = with(header(2), "ancestorRoot", MerkleTree.leafHash(forged.hash().bytes()));

    assertThat(judge(forged, known, real)).isEqualTo(AncestorProof.NOT_ANCESTOR);
    assertThat(judge(header(6), known, real)).isEqualTo(AncestorProof.NOT_ANCESTOR);
    assertThat(
            List.of(
                with(real, "ancestor", BlockId.of(forged)),
                with(real, "ancestor", new BlockId(6, old.hash())),
                with(real, "descendant", with(known, "timeMillis", 7L)),
                with(real, "path", path.subList(1, path.size())),
                with(real, "path", Stream.concat(path.stream(), Stream.of(old.hash())).toList()),
                with(real, "path", path.reversed()),
                TestChains.prove(blocks, 5, 21),
                new AncestorProof(new BlockId(1, forged.hash()), claiming, List.of())))
        .map(proof -> judge(old, known, proof))
        .containsOnly(AncestorProof.WRONG);
  }

  private static Header header(int height) {
    return CHAINS.alphaBlocks.get(height - 1).block().header();
  }

  /** Returns the code on which the browser and {@link AncestorProof} agree. */
  private String judge(Header header, Header known, AncestorProof proof) {
    String expected =
        proof
            .check(BlockId.of(known))
            .map(Rejection::code)
            .orElse(proof.ancestor().equals(BlockId.of(header)) ? OK : AncestorProof.NOT_ANCESTOR);
    String found =
        call(
            """
            (v, header, height, hash, proof) => v.checkAncestor(
              v.Header.decode(header), { height: BigInt(height), hash }, v.AncestorProof.decode(proof)) ?? 'ok'""",
            header.canonical().hex(),
            Long.toString(known.height()),
            known.hash().hex(),
            proof.canonical().hex());
    assertThat(found).isEqualTo(expected);
    return found;
  }

  @Test
  void onAccountsAndTheirAbsence() {
    PublicKey owner = Actors.v(1);
    StateProof proof = prove(owner);
    var ownLeaf =
        new StateProof.Other(
            Sha256.plain(owner.bytes()), Sha256.plain(proof.value().orElseThrow()));
    long balance = Account.CODEC.decode(proof.value().orElseThrow()).orThrow().balance();

    assertThat(balance(owner, proof)).isEqualTo(Long.toString(balance));
    assertThat(balance(Actors.v(15), prove(Actors.v(15)))).isEqualTo("absent");
    assertThat(balance(owner, with(proof, "end", ownLeaf))).isEqualTo("bad-proof");
    assertThat(balance(owner, prove(Actors.v(2)))).isEqualTo("bad-proof");
  }

  private static StateProof prove(PublicKey owner) {
    return CHAINS.alpha.state().prove(TestChains.accountKey(ChainKind.ALPHA, owner)).orElseThrow();
  }

  private String balance(PublicKey owner, StateProof proof) {
    return call(
        "(v, owner, proof) => v.verifyAccount(owner, v.StateProof.decode(proof))?.balance ?? 'absent'",
        owner.bytes().hex(),
        proof.canonical().hex());
  }

  @Test
  void thePinnedGenesisRulesOutTheCertificatesOfAnother() {
    Pins right = Pins.of(ChangedUpgrade.SOURCE);
    GenesisPairId id = ChangedUpgrade.SOURCE.id();
    Pins other = Pins.of(with(id, "delta", id.alpha()), ChangedUpgrade.SOURCE.committee());
    String certificate = ChangedUpgrade.CERTIFICATE.canonical().hex();
    assertThat(upgrades(right, certificate)).isEqualTo("1");
    assertThat(upgrades(other, certificate)).as("followed upgrades").isEqualTo("0");
    assertThat(Trust.of(other).evaluateCertificate(ChangedUpgrade.CERTIFICATE, TestChains.VERIFIER))
        .isInstanceOf(Trust.Verdict.RuledOut.class);
    assertThat(UpgradeCertificates.verify(ChangedUpgrade.CERTIFICATE, other, TestChains.VERIFIER))
        .isInstanceOf(UpgradeVerdict.Refused.class);
  }
}
