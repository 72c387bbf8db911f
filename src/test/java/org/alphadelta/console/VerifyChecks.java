package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.alphadelta.Records.with;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Vectors;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.StateProof;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The verifier believes an honest node, and refuses one whose responses the test has forged. */
final class VerifyChecks implements PageChecks {
  private static final Pattern CERTIFICATES = Pattern.compile("/genesis/certificate");
  private static final Pattern GENESIS = Pattern.compile("/network/genesis\\?");
  private static final Pattern ACCOUNT = Pattern.compile("/credits\\.alpha/mapping/account/");

  /** The chains are idle, so their newest blocks may have any age. */
  private static final Pattern SIGNED = Pattern.compile("^(ok|old-block)$");

  @Override
  public void beforeProposal(ConsoleScene scene) throws IOException {
    try (Tab tab = scene.watch(scene.node(), "#/verify")) {
      Page page = tab.page();
      page.fill("[name=pins]", "{\"network\": \"devnet\"}");
      assertThat(verify(page)).hasAttribute("data-code", "bad-pins");
      fill(scene, page);
      assertThat(verify(page)).hasAttribute("data-code", SIGNED);
      assertForged(page, CERTIFICATES, json -> json.putArray("attestations"), "not-attested");
      assertForged(page, GENESIS, VerifyChecks::forgeDelta, "not-attested");
    }
  }

  @Override
  public void afterUpgrade(ConsoleScene scene) throws Exception {
    try (Tab tab = scene.watch(scene.node(), "#/verify")) {
      Page page = tab.page();
      fill(scene, page);
      assertForged(page, CERTIFICATES, json -> json.putArray("upgrades"), "not-reached");
      assertHonest(scene, page);
      tab.inspect("verify");
      assertForgeriesAreRefused(page);
      // The page remembers the certificate that the node now withholds.
      assertForged(page, CERTIFICATES, json -> json.putArray("upgrades"), SIGNED.pattern());
      assertForged(page, GENESIS, VerifyChecks::forgeDelta, "wrong-genesis");
      assertForged(page, GENESIS, VerifyChecks::shrinkCommittee, "wrong-genesis");
      assertForged(page, ACCOUNT, json -> endWith(json, new StateProof.Nothing()), "bad-proof");
      page.evaluate("() => { Date.now = () => 8e12; }");
      assertThat(verify(page)).hasAttribute("data-code", "old-block");

      Path file = scene.network().directory().resolve("adn-verifier.html");
      page.waitForDownload(() -> page.click("a[download]")).saveAs(file);
      page.navigate(file.toUri().toString());
      checkSavedFile(scene, tab);
    }
  }

  private static void checkSavedFile(ConsoleScene scene, Tab tab) throws Exception {
    Page page = tab.page();
    fill(scene, page);
    page.fill("[name=node]", ConsoleScene.url(scene.node()));
    assertHonest(scene, page);
    assertForgeriesAreRefused(page);
    tab.inspect("verify-saved");

    tab.allow(ConsoleScene.url(scene.remaining()));
    page.fill("[name=node]", ConsoleScene.url(scene.remaining()));
    assertThat(page.locator("#verdict")).hasCount(0);
    assertThat(verify(page)).hasAttribute("data-code", "left");
    assertForged(page, CERTIFICATES, json -> json.putArray("upgrades"), "left");
  }

  private static void fill(ConsoleScene scene, Page page) throws IOException {
    page.fill("[name=pins]", Files.readString(scene.pins()));
    page.fill("[name=address]", scene.remaining().address().toString());
  }

  /** Verifies at the time of Alpha's newest block. */
  private static void assertHonest(ConsoleScene scene, Page page) {
    JsonNode block = scene.node().node().get("/network/alpha/block/latest");
    String path = "/network/program/credits.alpha/mapping/account/" + scene.remaining().address();
    long balance = scene.node().node().get(path).at("/value/balance").asLong();
    page.evaluate(
        "millis => { Date.now = () => millis; }", block.at("/header/time_millis").asDouble());
    assertThat(verify(page)).hasAttribute("data-code", SIGNED);
    assertThat(page.locator("[data-chain=Alpha]")).hasAttribute("data-code", "ok");
    assertThat(page.locator("[data-balance=Alpha]"))
        .hasText(String.format(Locale.ROOT, "%,d credits", balance));
    assertThat(page.locator("main")).containsText("Upgrade to devnet g1");
  }

  private static void assertForgeriesAreRefused(Page page) {
    assertForged(page, CERTIFICATES, VerifyChecks::forgeCommit, "certificate-bad-signature");
    var rich = new StateProof.Entry(new Account(Long.MAX_VALUE, 0).canonical());
    assertForged(page, ACCOUNT, json -> endWith(json, rich), "bad-proof");
    assertThat(page.locator("#verdict")).hasAttribute("data-verdict", "refused");
    assertThat(page.locator("[data-balance=Alpha]")).hasCount(0);
  }

  /** Verifies while the responses of one route are altered, and expects a code that matches. */
  private static void assertForged(Page page, Pattern url, Consumer<ObjectNode> lie, String code) {
    page.route(
        url,
        route -> {
          APIResponse honest = route.fetch();
          ObjectNode json = (ObjectNode) Vectors.json(honest.body());
          lie.accept(json);
          route.fulfill(new Route.FulfillOptions().setResponse(honest).setBody(json.toString()));
        });
    assertThat(verify(page)).hasAttribute("data-code", Pattern.compile("^" + code + "$"));
    page.unroute(url);
  }

  /** Submits the form, which removes the previous verdict at once. */
  private static Locator verify(Page page) {
    page.press("[name=address]", "Enter");
    return page.locator("#verdict");
  }

  /** A certificate ends with the last signature of its activation block. */
  private static void forgeCommit(ObjectNode json) {
    ObjectNode upgrade = (ObjectNode) json.at("/upgrades/0");
    byte[] bytes = Bytes.ofHex(upgrade.path("canonical").asString()).toArray();
    bytes[bytes.length - 5] ^= 1;
    upgrade.put("canonical", Bytes.of(bytes).hex());
  }

  private static void forgeDelta(ObjectNode json) {
    json.withObject("/delta/header").put("state_root", "11".repeat(32));
  }

  private static void shrinkCommittee(ObjectNode json) {
    JsonNode first = json.at("/alpha/committee/members/0");
    json.withObject("/alpha/committee").putArray("members").addAll(List.of(first));
  }

  private static void endWith(ObjectNode json, StateProof.End end) {
    ObjectNode proof = json.withObject("/proof");
    Bytes honest = Bytes.ofHex(proof.path("canonical").asString());
    StateProof forged = with(StateProof.CODEC.decode(honest).orThrow(), "end", end);
    proof.put("canonical", forged.canonical().hex());
  }
}
