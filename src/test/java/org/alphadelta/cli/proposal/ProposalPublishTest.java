package org.alphadelta.cli.proposal;

import static org.alphadelta.node.ipfs.FakeGateway.response;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.ipfs.FakeGateway;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code adn proposal publish} against servers that fail. {@code KuboIT} uses a real one. */
@Tag("slow")
class ProposalPublishTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  private final List<Cid> cids = new ArrayList<>();
  @TempDir private Path directory;

  @BeforeEach
  void writesFilesWhoseAccountsAreStoredSeparately() throws IOException {
    for (ChainKind kind : ChainKind.values()) {
      GenesisParameters file =
          PAIR.of(kind).parameters().with(new AccountsRoot(PAIR.alpha().hash(), 5));
      Files.write(directory.resolve(kind + ".params"), file.canonical().toArray());
      cids.add(file.cid());
    }
  }

  private Cli.Outcome publish(FakeGateway.Script script) throws IOException {
    try (FakeGateway api = new FakeGateway(script)) {
      return new Cli().type("proposal publish --params %s --api %s", directory, api.url());
    }
  }

  private static FakeGateway.Script stored(Cid cid) {
    return response(200, "", Bytes.utf8("{\"Key\":\"" + cid + "\"}"));
  }

  @Test
  void saysThatSeparateAccountsAreNotPublished() throws IOException {
    AtomicInteger requests = new AtomicInteger();

    Cli.Outcome outcome =
        publish(
            (request, out) ->
                stored(cids.get(requests.getAndIncrement() / 2)).answer(request, out));

    assertThat(outcome.exitsWith(0).out()).contains(cids.get(0) + "", cids.get(1) + "");
    assertThat(outcome.err()).hasLineCount(1).contains("peers");
  }

  @Test
  void anotherContentIdIsAnError() throws IOException {
    publish(stored(cids.getLast())).isRefused(3, cids.getFirst().toString());
  }

  @Test
  void eachWrongServerGetsOneLine() throws IOException {
    publish(response(404, "", Bytes.EMPTY)).isRefused(5, "--api");
    publish(response(200, "", Bytes.utf8("<html>"))).isRefused(5, "--api");
    publish(response(403, "", Bytes.EMPTY)).isRefused(3, "--api-secret-file");
    publish(response(500, "", Bytes.utf8("{\"Message\":\"disk full\"}"))).isRefused(3, "disk full");
    new Cli()
        .type("proposal publish --params %s --api http://127.0.0.1:1", directory)
        .isRefused(5, "ipfs daemon");
  }

  @Test
  void nothingIsSentUnlessBothFilesAreParameterFiles() throws IOException {
    try (FakeGateway api = new FakeGateway(stored(cids.getFirst()))) {
      String line = "proposal publish --params %s --api %s";
      Files.writeString(directory.resolve("delta.params"), "private notes");
      new Cli().type(line, directory, api.url()).isRefused(2, "delta.params");
      Files.delete(directory.resolve("delta.params"));
      new Cli().type(line, directory, api.url()).isRefused(2, "delta.params");
      new Cli().type("proposal publish --api %s", api.url()).isRefused(2, "--params");

      assertThat(api.requests()).isEmpty();
    }
  }
}
